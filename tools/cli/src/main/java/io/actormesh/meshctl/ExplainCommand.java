package io.actormesh.meshctl;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code meshctl explain} command, which shows how a call would be routed. */
@Command(
    name = "explain",
    description = {
      "Shows which endpoint the queried node would currently route a call to, and why.",
      "For a path or a URL, shows which route of the node's ingress the request matches.",
      "The result comes from the actual routing logic, but no call is made."
    })
final class ExplainCommand implements Callable<Integer> {

  private final CommandContext context;

  @Parameters(
      paramLabel = "<service>",
      description = "The name of the service to call, or the path or URL of a request.")
  private String service = "";

  @Option(
      names = "--operation",
      paramLabel = "<name>",
      description = "The name of the operation to call.")
  private String operation = "";

  @Option(
      names = {"-X", "--method"},
      paramLabel = "<method>",
      description = "The HTTP method of a request. Default: GET.")
  private String method = "";

  @Option(names = "--caller", paramLabel = "<name>", description = "The calling service or node.")
  private String caller = "";

  @Option(names = "--identity", paramLabel = "<name>", description = "The authenticated identity.")
  private String identity = "";

  @Option(
      names = "--key",
      paramLabel = "<key>",
      description = "The entity key, for a keyed service whose messages do not contain it.")
  private String key = "";

  @Option(
      names = {"-H", "--header"},
      paramLabel = "<name=value>",
      description = "A request header of the call. Can be repeated.")
  private Map<String, String> headers = Map.of();

  @Option(
      names = "--argument",
      paramLabel = "<field=value>",
      description = "A field of the message. Can be repeated.")
  private Map<String, String> arguments = Map.of();

  ExplainCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    boolean isRequest = service.contains("/");
    if (isRequest
        ? !(operation + caller + identity + key).isEmpty() || !arguments.isEmpty()
        : !method.isEmpty()) {
      throw new CommandFailure(
          ExitStatus.USAGE,
          isRequest
              ? "A path or a URL takes only --method and --header."
              : "--method requires a path or a URL. For a service, use --operation.");
    }
    AdminRequest request =
        isRequest
            ? AdminRequest.get("routes", "explain").with("url", service).with("method", method)
            : AdminRequest.get("services", service, "explain")
                .with("operation", operation)
                .with("caller", caller)
                .with("identity", identity)
                .with("entity-key", key);
    for (Map.Entry<String, String> header : headers.entrySet()) {
      request = request.with("header:" + header.getKey(), header.getValue());
    }
    for (Map.Entry<String, String> argument : arguments.entrySet()) {
      request = request.with("argument:" + argument.getKey(), argument.getValue());
    }
    context.show(
        context.newClient().execute(request).body(),
        isRequest ? this::printRoute : this::printExplanation);
    return ExitStatus.SUCCESS.code();
  }

  private void printRoute(JsonNode response) {
    context.println(
        response.has("route")
            ? "The request matches the route " + response.path("route").asText() + "."
            : "The request matches no route.");
    printField("Setting", response, "setting");
    printField("Action", response, "action");
  }

  private void printExplanation(JsonNode response) {
    String picked = response.path("picked").asText();
    context.println(
        picked.isEmpty()
            ? "No endpoint would receive the call."
            : "The call would be routed to " + picked + ".");
    printField("Reason", response, "because");
    printField("Rule", response, "rule");
    printField("Retries", response, "retries");
    printField("Hedging", response, "hedging");
    printField("Deadline", response, "deadline");
    if (response.path("panic").asBoolean()) {
      context.println(
          "Panic mode: too many endpoints are failing, so failing endpoints also receive calls.");
    }
    context.println("");
    Table table =
        Table.of(
            "ENDPOINT", "ZONE", "VERSION", ">WEIGHT", ">IN FLIGHT", ">SCORE", "EXCLUSION REASON");
    for (JsonNode each : response.path("candidates")) {
      table.row(
          TextFormats.text(each, "endpoint"),
          TextFormats.text(each, "zone"),
          TextFormats.text(each, "version"),
          TextFormats.text(each, "weight"),
          TextFormats.decimal(each, "callsInHand"),
          TextFormats.decimal(each, "score"),
          each.path("excluded").asText());
    }
    context.println(table);
  }

  private void printField(String label, JsonNode response, String field) {
    String text = response.path(field).asText();
    if (!text.isEmpty()) {
      context.println(label + ": " + text);
    }
  }
}
