package io.actormesh.meshctl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code meshctl failures} command, which lists recent failed calls with their causes. */
@Command(
    name = "failures",
    description = {
      "Counts the failed calls of all nodes by service and code, and shows recent examples with"
          + " their attempts, causes and suggested fixes.",
      "Application errors (MESH-REJECTED) are hidden by default."
    })
final class FailuresCommand implements Callable<Integer> {

  private static final String REJECTED = "MESH-REJECTED";

  private final CommandContext context;

  @Option(
      names = "--service",
      paramLabel = "<name>",
      description = "Shows only calls to this service.")
  private String service = "";

  @Option(
      names = "--trace",
      paramLabel = "<id>",
      description =
          "Shows only calls with this trace ID, as found in 'traceparent' and the access log.")
  private String trace = "";

  @Option(
      names = "--rejected",
      description = "Includes calls that the service rejected with an application error.")
  private boolean includeRejected;

  FailuresCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    AdminRequest request =
        AdminRequest.get("failures").with("service", service).with("trace", trace);
    ObjectNode response = context.newClient().execute(request).body().deepCopy();
    if (!trace.isEmpty()) {
      // The counts belong to no trace.
      response.putArray("counts");
    } else if (!includeRejected) {
      for (String list : List.of("counts", "failures")) {
        ArrayNode shown = response.arrayNode();
        for (JsonNode each : response.path(list)) {
          if (!each.path("code").asText().equals(REJECTED)) {
            shown.add(each);
          }
        }
        response.set(list, shown);
      }
    }
    context.show(response, this::print);
    return ExitStatus.SUCCESS.code();
  }

  private void print(JsonNode response) {
    String period = "LAST " + response.path("periodSeconds").asLong() / 60 + " MIN";
    Table counts = Table.of("SERVICE", "CODE", ">" + period, ">SINCE NODE START", ">LATEST");
    for (JsonNode each : response.path("counts")) {
      counts.row(
          TextFormats.text(each, "service"),
          TextFormats.text(each, "code"),
          each.path("count").asText(),
          each.path("total").asText(),
          TextFormats.duration(each.path("millisAgo").asLong()) + " ago");
    }
    if (!counts.isEmpty()) {
      context.println(counts);
      context.println("");
    } else if (response.path("failures").isEmpty()) {
      context.println(
          "No recent failed calls" + (service.isEmpty() ? "." : " to " + service + "."));
    }
    Map<String, String> fixes = new LinkedHashMap<>();
    Set<List<String>> kinds = new HashSet<>();
    for (JsonNode failure : response.path("failures")) {
      if (kinds.add(
          Stream.of("caller", "service", "operation", "code", "phase")
              .map(field -> failure.path(field).asText())
              .toList())) {
        printRecord(failure);
      }
      fixes.putIfAbsent(failure.path("code").asText(), failure.path("fix").asText());
    }
    fixes.forEach((code, fix) -> context.println("→ " + code + ": " + fix));
    context.printMissingNodes(response);
  }

  private void printRecord(JsonNode failure) {
    String phase = failure.path("phase").asText();
    context.println(
        TextFormats.duration(failure.path("millisAgo").asLong())
            + " ago  "
            + TextFormats.text(failure, "caller")
            + " → "
            + TextFormats.text(failure, "service")
            + "/"
            + TextFormats.text(failure, "operation")
            + "  "
            + TextFormats.text(failure, "code")
            + " after "
            + TextFormats.latency(failure, "elapsedMicros")
            + (phase.isEmpty() ? "" : " in phase " + phase));
    context.println("  " + TextFormats.text(failure, "message"));
    TextFormats.list(failure.path("attempts"))
        .forEach(attempt -> context.println("  tried " + attempt));
    TextFormats.list(failure.path("candidates"))
        .forEach(candidate -> context.println("  candidate " + candidate));
    String traceId = failure.path("traceId").asText();
    if (!traceId.isEmpty()) {
      context.println("  trace " + traceId);
    }
    context.println("");
  }
}
