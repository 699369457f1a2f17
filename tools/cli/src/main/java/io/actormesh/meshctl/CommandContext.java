package io.actormesh.meshctl;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * The state shared by all commands of one invocation: the common options, the environment and the
 * output.
 */
final class CommandContext {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final CommandEnvironment shell;
  private final CommonOptions options = new CommonOptions();

  CommandContext(CommandEnvironment shell) {
    this.shell = shell;
  }

  CommonOptions options() {
    return options;
  }

  CommandEnvironment shell() {
    return shell;
  }

  Instant now() {
    return shell.clock().instant();
  }

  /**
   * Creates a client for the admin API. A command should call this method once and reuse the
   * client.
   */
  AdminClient newClient() {
    return new AdminClient(AdminConnection.of(options, shell.environment()));
  }

  /** Returns the secrets of the mesh, and fails if the environment has none. */
  MeshSecrets requireSecrets() {
    return MeshSecrets.of(shell.environment())
        .orElseThrow(
            () ->
                new CommandFailure(
                    ExitStatus.USAGE,
                    "This command needs the secret of the mesh. Set MESH_SECRET or MESH_SECRET_FILE."));
  }

  boolean isJsonOutput() {
    return options.output == CommonOptions.Format.json;
  }

  /**
   * Prints a response, either as JSON or by passing it to {@code textPrinter}, depending on the
   * output format.
   */
  void show(JsonNode response, Consumer<JsonNode> textPrinter) {
    if (isJsonOutput()) {
      println(toJson(response, JSON.writerWithDefaultPrettyPrinter()));
    } else {
      textPrinter.accept(response);
    }
    shell.out().flush();
  }

  void println(String line) {
    shell.out().println(line);
  }

  void println(Table table) {
    table.lines().forEach(this::println);
  }

  /**
   * Flushes the output and returns whether it is still writable. Writing fails after the reader of
   * a pipe, such as {@code head}, has exited.
   */
  boolean flushAndCheckOutput() {
    return !shell.out().checkError();
  }

  /** Prints each node that returned no result for the dry run of a policy, with the reason. */
  void printUnvalidatedNodes(JsonNode preview) {
    preview
        .path("missing")
        .properties()
        .forEach(
            node ->
                println("! Not validated by " + node.getKey() + ": " + node.getValue().asText()));
  }

  /** Prints the nodes whose statistics are missing from the response. */
  void printMissingNodes(JsonNode response) {
    String missing = String.join(", ", TextFormats.list(response.path("missing")));
    if (!missing.isEmpty()) {
      println("");
      println("Results are incomplete: no response from " + missing + ".");
    }
  }

  private static String toJson(JsonNode response, ObjectWriter writer) {
    try {
      return writer.writeValueAsString(response);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }
}
