package io.actormesh.meshctl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code meshctl failures} command, which lists recent failed calls with their causes. */
@Command(
    name = "failures",
    description = {
      "Lists recent failed calls across the mesh, with their attempts, causes and suggested"
          + " fixes.",
      "Repeated failures of the same kind are counted instead of listed. Application errors"
          + " (MESH-REJECTED) are hidden by default."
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
    ObjectNode response =
        context.newClient().execute(AdminRequest.get("failures")).body().deepCopy();
    ArrayNode matching = response.arrayNode();
    response.path("failures").forEach(failure -> addIfMatches(failure, matching));
    context.show(response.set("failures", matching), this::print);
    return ExitStatus.SUCCESS.code();
  }

  private void print(JsonNode response) {
    Map<String, String> fixes = new LinkedHashMap<>();
    Map<List<String>, List<JsonNode>> kinds = new LinkedHashMap<>();
    for (JsonNode failure : response.path("failures")) {
      List<String> kind =
          Stream.of("caller", "service", "operation", "code", "phase")
              .map(field -> failure.path(field).asText())
              .toList();
      kinds.computeIfAbsent(kind, unused -> new ArrayList<>()).add(failure);
      fixes.putIfAbsent(failure.path("code").asText(), failure.path("fix").asText());
    }
    kinds.values().forEach(this::printLatest);
    if (fixes.isEmpty()) {
      context.println(
          "No recent failed calls" + (service.isEmpty() ? "." : " to " + service + "."));
    }
    fixes.forEach((code, fix) -> context.println("→ " + code + ": " + fix));
    context.printMissingNodes(response);
  }

  private void addIfMatches(JsonNode failure, ArrayNode matching) {
    boolean outcomeMatches =
        includeRejected || !trace.isEmpty() || !failure.path("code").asText().equals(REJECTED);
    if (outcomeMatches
        && (service.isEmpty() || service.equals(failure.path("service").asText()))
        && (trace.isEmpty() || trace.equals(failure.path("traceId").asText()))) {
      matching.add(failure);
    }
  }

  private void printLatest(List<JsonNode> similar) {
    JsonNode failure = similar.get(0);
    long similarCount =
        similar.stream().mapToLong(each -> each.path("alike").asLong() + 1).sum() - 1;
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
            + (phase.isEmpty() ? "" : " in phase " + phase)
            + (similarCount == 0 ? "" : " (and " + similarCount + " similar)"));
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
