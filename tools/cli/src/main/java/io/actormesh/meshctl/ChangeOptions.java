package io.actormesh.meshctl;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options shared by all commands that modify a policy. */
final class ChangeOptions {

  @Option(
      names = "--if-revision",
      paramLabel = "<number>",
      description =
          "Applies the change only if this is the current revision, to avoid overwriting a"
              + " concurrent change.")
  private @Nullable Long revision;

  @Option(
      names = "--author",
      paramLabel = "<name>",
      description = "The author to record in the policy history. Default: $USER.")
  private String author = "";

  @Option(
      names = "--wait",
      paramLabel = "<seconds>",
      defaultValue = "10",
      description =
          "The maximum time to wait for all nodes to apply the change, up to 60 seconds. Default:"
              + " ${DEFAULT-VALUE}.")
  private int waitSeconds;

  /**
   * Sends the change request, prints the number of nodes that applied the change, and returns the
   * exit code.
   */
  int apply(AdminRequest request, CommandContext context) {
    String user =
        context.shell().environment().getOrDefault("USER", System.getProperty("user.name", ""));
    AdminClient.Response response =
        context
            .newClient()
            .execute(
                request
                    .with("wait", waitSeconds + "s")
                    .header("If-Match", revision == null ? "" : "\"" + revision + "\"")
                    .header("X-Author", headerValue(author.isEmpty() ? user : author)));
    context.show(response.body(), body -> printResult(body, context));
    return (response.status() == 202 ? ExitStatus.PARTIAL : ExitStatus.SUCCESS).code();
  }

  /** Encodes a name as in RFC 8187 unless it is ASCII, which is all that the JDK's client sends. */
  private static String headerValue(String name) {
    return name.matches("\\p{Print}*") ? name : "UTF-8''" + AdminRequest.encode(name);
  }

  private static void printResult(JsonNode response, CommandContext context) {
    context.println(
        response.path("name").asText()
            + " is at revision "
            + response.path("revision").asText()
            + ", applied on "
            + response.path("applied").asText()
            + " nodes.");
    response
        .path("missing")
        .properties()
        .forEach(
            node ->
                context.println(
                    "! Not yet applied on " + node.getKey() + ": " + node.getValue().asText()));
    TextFormats.list(response.path("warnings")).forEach(warning -> context.println("! " + warning));
  }
}
