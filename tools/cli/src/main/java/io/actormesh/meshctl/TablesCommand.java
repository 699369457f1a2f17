package io.actormesh.meshctl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * The {@code meshctl tables} command. It runs the code in the application's jar, because the tables
 * depend on the application's release of Actormesh, its settings and its views.
 */
@Command(
    name = "tables",
    description =
        "Prints the SQL script that creates the tables of an application. It needs no running node.")
final class TablesCommand implements Callable<Integer> {

  private static final String MAIN_CLASS = "io.actormesh.state.PrintTables";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final CommandContext context;

  @Parameters(
      index = "0",
      paramLabel = "<jar>",
      description = "The application's executable jar, which may be a Spring Boot jar.")
  private Path jar = Path.of("");

  @Parameters(
      index = "1",
      paramLabel = "<database>",
      description = "The database as it is named in JDBC URLs, such as postgresql.")
  private String database = "";

  @Parameters(
      index = "2..*",
      paramLabel = "<script>",
      description =
          "An additional script: arbiter, consumers, delivery, idempotency-keys, indexes, or views followed by the classes that declare them.")
  private List<String> script = new ArrayList<>();

  TablesCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (ApplicationJar application = ApplicationJar.open(jar)) {
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(
          List.of(
              "-Dfile.encoding=UTF-8",
              "-Dstdout.encoding=UTF-8",
              "-cp",
              application.classPath(),
              MAIN_CLASS,
              database));
      command.addAll(script);
      Path out = application.folder().resolve("out");
      Path err = application.folder().resolve("err");
      Process process =
          new ProcessBuilder(command)
              .redirectOutput(out.toFile())
              .redirectError(err.toFile())
              .start();
      if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
        process.destroyForcibly();
        throw failure(new String(Files.readAllBytes(err), UTF_8).strip());
      }
      context.shell().out().print(Files.readString(out));
      return ExitStatus.SUCCESS.code();
    }
  }

  private CommandFailure failure(String errors) {
    return new CommandFailure(
        ExitStatus.USAGE,
        errors.contains("ClassNotFoundException: " + MAIN_CLASS)
            ? jar
                + " does not contain actormesh-state. Pass the jar that includes the application's dependencies."
            : "Failed to print the tables of "
                + jar
                + ".\n"
                + errors.replace("PrintTables", "meshctl tables <jar>"));
  }
}
