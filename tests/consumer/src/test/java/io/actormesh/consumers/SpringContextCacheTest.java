package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.database.PostgresDatabase;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the tests of the Spring Boot sample on one PostgreSQL schema. Its two test classes have
 * separate contexts, so the first node still runs when the second one starts.
 */
@Tag("release")
class SpringContextCacheTest {

  @ParameterizedTest
  @ValueSource(strings = {"alphabetical", "reversealphabetical"})
  void samplePassesItsTestsOnOneSchema(String order, @TempDir Path folder) throws Exception {
    MavenProject bank = MavenProject.copy(Path.of("../../samples/spring-boot"), folder);
    try (PostgresDatabase database = PostgresDatabase.create()) {
      String output =
          bank.build(
              "test",
              "-DargLine=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
              "-Dsurefire.runOrder=" + order,
              "-Dspring.profiles.active=postgres",
              "-Dspring.datasource.url=" + database.url(),
              "-Dspring.datasource.username=shop");

      assertThat(output).contains("Tests run: 4, Failures: 0, Errors: 0, Skipped: 0");
      assertThat(database.count("event_journal")).isPositive();
    }
  }
}
