package io.actormesh.meshctl;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code meshctl top} command, which shows live call rates, failures and latencies per service.
 */
@Command(
    name = "top",
    description = {
      "Shows the call rate, failure rate and latency of each service on each node, refreshed every"
          + " second.",
      "Rates cover the last 10 seconds. Application errors count as rejected, not as failed. A retried call counts once, and its retries count as attempts."
    })
final class TopCommand implements Callable<Integer> {

  /**
   * The ANSI escape sequence that moves the cursor to the top left corner and clears the screen.
   */
  private static final String CLEAR_SCREEN = "\u001b[H\u001b[J";

  /**
   * The node name shown for calls that failed on the calling node, for example because of a limit.
   */
  private static final String NOT_SENT = "(not sent)";

  private final CommandContext context;

  @Option(
      names = {"-n", "--times"},
      paramLabel = "<number>",
      description = "Exits after this number of updates. Default: runs until Ctrl-C.")
  private int times;

  @Option(
      names = "--interval",
      paramLabel = "<seconds>",
      defaultValue = "1",
      description = "The time between updates. Default: ${DEFAULT-VALUE}.")
  private int intervalSeconds;

  @Option(names = "--service", paramLabel = "<name>", description = "Shows only this service.")
  private String service = "";

  TopCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    AdminClient client = context.newClient();
    for (int shown = 1; ; shown++) {
      context.show(client.execute(AdminRequest.get("top")).body(), this::printTable);
      if (shown == times || !context.flushAndCheckOutput()) {
        return ExitStatus.SUCCESS.code();
      }
      Thread.sleep(1000L * Math.max(1, intervalSeconds));
    }
  }

  private void printTable(JsonNode response) {
    Table table =
        Table.of(
            "SERVICE",
            "NODE",
            ">CALLS/S",
            ">FAILED/S",
            ">FAILED",
            ">P50",
            ">P99",
            ">IN FLIGHT",
            ">REJECTED/S",
            ">ATTEMPTS/S");
    for (JsonNode row : response.path("rows")) {
      if (service.isEmpty() || service.equals(row.path("service").asText())) {
        JsonNode calls = row.path("calls");
        table.row(
            TextFormats.text(row, "service"),
            row.path("node").asText().isEmpty() ? NOT_SENT : TextFormats.text(row, "node"),
            TextFormats.rate(calls, "callsPerSecond"),
            TextFormats.rate(TextFormats.failureRate(calls)),
            failurePercentage(calls),
            TextFormats.latency(calls, "p50Micros"),
            TextFormats.latency(calls, "p99Micros"),
            TextFormats.text(calls, "inFlight"),
            TextFormats.rate(calls, "rejectedPerSecond"),
            calls.has("attemptsPerSecond") ? TextFormats.rate(calls, "attemptsPerSecond") : "-");
      }
    }
    if (context.shell().terminal()) {
      context.shell().out().print(CLEAR_SCREEN);
    }
    context.println(table);
    context.printMissingNodes(response);
    if (!context.shell().terminal()) {
      context.println("");
    }
  }

  private static String failurePercentage(JsonNode calls) {
    double total = calls.path("callsPerSecond").asDouble();
    return total == 0
        ? "-"
        : String.format(Locale.ROOT, "%.1f %%", 100 * TextFormats.failureRate(calls) / total);
  }
}
