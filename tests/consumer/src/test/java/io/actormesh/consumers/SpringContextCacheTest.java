package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.EarlierRelease;
import io.actormesh.test.UsesRelease;
import io.actormesh.test.database.PostgresDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the unchanged tests of Preview 6's Spring Boot sample on one PostgreSQL schema. Its two test
 * classes have separate contexts, so the first node still runs when the second one starts.
 */
@Tag("full")
class SpringContextCacheTest {

  @ParameterizedTest
  @CsvSource({"alphabetical,", "reversealphabetical,2027"})
  @UsesRelease("eac72bf0")
  void sampleOfPreview6PassesItsTestsOnOneSchema(
      String order, String edition, EarlierRelease release, @TempDir Path folder) throws Exception {
    String property = "<actormesh.version>";
    MavenProject bank =
        MavenProject.copy(release.sources().resolve("samples/spring-boot"), folder)
            .replace("pom.xml", property + "0.1.0-SNAPSHOT", property + BuiltRepository.version());
    try (PostgresDatabase database = PostgresDatabase.create()) {
      String output =
          bank.build(
              "test",
              "-DargLine=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"
                  + (edition == null ? "" : " -Dactormesh.edition=" + edition),
              "-Dsurefire.runOrder=" + order,
              "-Dspring.profiles.active=postgres",
              "-Dspring.datasource.url=" + database.url(),
              "-Dspring.datasource.username=shop");

      assertThat(output).contains("Tests run: 4, Failures: 0, Errors: 0, Skipped: 0");
      assertThat(database.count("event_journal")).isPositive();
    }
  }
}
