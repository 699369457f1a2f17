package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.meshctl.CommandEnvironment;
import io.actormesh.meshctl.Meshctl;
import io.actormesh.test.database.PostgresDatabase;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the tests of the Spring Boot sample, on the embedded default and on PostgreSQL. */
@Tag("release")
class SpringSampleTest {

  private static final String VERSION = "4.2.0";

  @ParameterizedTest
  @ValueSource(strings = {VERSION, "3.5.16"})
  void passesItsTestsOnBothDatabases(String version, @TempDir Path folder) throws Exception {
    MavenProject bank =
        MavenProject.copy(Path.of("../../samples/spring-boot"), folder)
            .replace("pom.xml", VERSION, version);
    assertThat(bank.file("pom.xml"))
        .content()
        .contains("<actormesh.version>" + BuiltRepository.version());
    if (version.startsWith("3")) {
      bank.replace("pom.xml", "spring-boot-starter-flyway", "spring-boot-starter");
    }
    String fast = "-DargLine=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    assertThat(bank.build("package", fast))
        .contains("Tests run: 4, Failures: 0", "profile dev, store jdbc:h2:mem:");
    assertThat(bank.file("actormesh-state")).doesNotExist();

    try (PostgresDatabase database = PostgresDatabase.create()) {
      Files.writeString(
          bank.file("src/main/resources/db/migration/V2__actormesh.sql"),
          tables(bank) + tables(bank, "arbiter"));
      String output =
          bank.build(
              "test",
              fast,
              "-Dtest=BankTest",
              "-Dspring.profiles.active=postgres",
              "-Dactormesh.state.create-tables=off",
              "-Dactormesh.cluster.arbiter=postgresql",
              "-Dspring.datasource.url=" + database.url(),
              "-Dspring.datasource.username=shop");

      assertThat(output).contains("store " + database.url());
      assertThat(database.count("event_journal"))
          .as("the events of seven transfers")
          .isGreaterThanOrEqualTo(7);
      assertThat(database.count("actormesh_member where state >= 2")).isPositive();
    }
  }

  private static String tables(MavenProject project, String... script) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    var shell =
        new CommandEnvironment(
            writer, writer, InputStream.nullInputStream(), Map.of(), InstantSource.system(), false);
    Stream<String> command =
        Stream.of("tables", project.file("target/bank.jar").toString(), "postgresql");
    int code = Meshctl.run(shell, Stream.concat(command, Stream.of(script)).toArray(String[]::new));
    assertThat(code).as(output::toString).isZero();
    return output.toString();
  }
}
