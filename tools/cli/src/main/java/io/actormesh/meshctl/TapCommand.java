package io.actormesh.meshctl;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code meshctl tap} command, which streams completed calls live. */
@Command(
    name = "tap",
    description = {
      "Streams calls from the whole mesh as they complete, with their caller, operation, outcome"
          + " and latency.",
      "Each node reports up to about 500 calls per second, and the number of calls that it omitted."
    })
final class TapCommand implements Callable<Integer> {

  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");

  private final CommandContext context;

  @Option(
      names = "--service",
      paramLabel = "<name>",
      description = "Shows only calls to this service.")
  private String service = "";

  @Option(
      names = "--operation",
      paramLabel = "<name>",
      description = "Shows only calls to this operation.")
  private String operation = "";

  @Option(
      names = "--caller",
      paramLabel = "<name>",
      description =
          "Shows only calls from this service or node. The caller of HTTP calls is ingress@<node>.")
  private String caller = "";

  @Option(
      names = "--outcome",
      paramLabel = "<outcome>",
      description = "Shows only calls with this outcome: OK, failed, or an error code.")
  private String outcome = "";

  @Option(
      names = "--node",
      paramLabel = "<name>",
      description = "Shows only calls made by this node.")
  private String node = "";

  @Option(
      names = "--bodies",
      description =
          "Includes request and reply bodies, for up to about 100 calls per second. Requires"
              + " actormesh.admin.tap-bodies = on.")
  private boolean bodies;

  @Option(
      names = {"-n", "--calls"},
      paramLabel = "<number>",
      description = "Exits after this number of calls. Default: runs until Ctrl-C.")
  private long maxCalls = Long.MAX_VALUE;

  TapCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException {
    AdminClient client = context.newClient();
    if (!service.isEmpty()) {
      // Check that the service exists, because a mistyped name would silently match no calls.
      client.execute(AdminRequest.get("services", service).with("scope", "local"));
    }
    AdminRequest request =
        AdminRequest.get("tap")
            .with("service", service)
            .with("operation", operation)
            .with("caller", caller)
            .with("outcome", outcomeFilter())
            .with("node", node)
            .with("bodies", bodies ? "true" : "");
    try (BufferedReader lines = client.openStream(request)) {
      long shown = 0;
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (!line.isEmpty()) {
          JsonNode call = AdminClient.parseLine(line);
          context.println(context.isJsonOutput() ? line : formatCall(call));
          shown += call.has("dropped") ? 0 : 1;
        }
        if (!context.flushAndCheckOutput() || shown >= maxCalls) {
          return ExitStatus.SUCCESS.code();
        }
      }
    }
    throw new CommandFailure(
        ExitStatus.UNREACHABLE, "The node closed the stream because it is shutting down.");
  }

  private String outcomeFilter() {
    String upper = outcome.toUpperCase(Locale.ROOT);
    if (upper.equals("FAILED")) {
      return "failed";
    }
    if (!upper.isEmpty() && !upper.equals("OK") && !upper.startsWith("MESH-")) {
      throw new CommandFailure(
          ExitStatus.USAGE,
          "--outcome: '"
              + outcome
              + "' (expected: OK, failed, or an error code such as MESH-DEADLINE)");
    }
    return upper;
  }

  private static String formatCall(JsonNode call) {
    if (call.has("dropped")) {
      return "… "
          + TextFormats.count(call.path("dropped").asLong(), "call")
          + " omitted on "
          + call.path("node").asText();
    }
    List<String> parts = new ArrayList<>();
    parts.add(
        TIME.format(Instant.ofEpochMilli(call.path("at").asLong()).atZone(ZoneId.systemDefault())));
    parts.add(
        call.path("caller").asText()
            + " → "
            + call.path("service").asText()
            + "/"
            + call.path("operation").asText());
    parts.add(call.path("outcome").asText());
    parts.add(TextFormats.latency(call, "totalMicros"));
    addIfPresent(parts, "key ", call, "entityKey");
    addIfPresent(parts, "at ", call, "endpoint");
    if (call.path("attempts").asInt() != 1) {
      parts.add(call.path("attempts").asText() + " attempts");
    }
    if (call.path("queuedMicros").asLong() + call.path("servedMicros").asLong() > 0) {
      parts.add(
          "queued "
              + TextFormats.latency(call, "queuedMicros")
              + ", served "
              + TextFormats.latency(call, "servedMicros"));
    }
    addIfPresent(parts, "by ", call, "identity");
    call.path("headers")
        .properties()
        .forEach(header -> parts.add(header.getKey() + ": " + header.getValue().asText()));
    addIfPresent(parts, "request ", call, "message");
    addIfPresent(parts, "reply ", call, "reply");
    return String.join("  ", parts);
  }

  private static void addIfPresent(List<String> parts, String prefix, JsonNode call, String field) {
    String text = call.path(field).asText();
    if (!text.isEmpty()) {
      parts.add(prefix + text);
    }
  }
}
