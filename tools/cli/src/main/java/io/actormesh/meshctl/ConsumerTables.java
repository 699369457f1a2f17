package io.actormesh.meshctl;

import static io.actormesh.meshctl.TextFormats.printable;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The text output of {@link ConsumersCommand}. */
final class ConsumerTables {

  private final CommandContext context;

  ConsumerTables(CommandContext context) {
    this.context = context;
  }

  void printList(JsonNode response) {
    JsonNode missing = response.path("missing");
    if (!response.path("consumers").isEmpty()) {
      printConsumers(response.path("consumers"));
    } else if (missing.isEmpty()) {
      context.println("No consumers are registered.");
    }
    printWarnings(response);
  }

  /** Prints the warnings of a response, and the nodes that failed to read their database. */
  void printWarnings(JsonNode response) {
    for (String warning : TextFormats.list(response.path("warnings"))) {
      context.println("! " + printable(warning));
    }
    for (var node : response.path("missing").properties()) {
      context.println(
          "! Results are incomplete: "
              + node.getKey()
              + ": "
              + printable(node.getValue().asText()));
    }
  }

  void printDetails(JsonNode consumer) {
    printConsumers(List.of(consumer));
    printWarnings(consumer);
    Table table = Table.of("KEY", ">EVENT", ">ATTEMPTS", "STATUS", "NEXT ATTEMPT", "ERROR");
    for (JsonNode failure : consumer.path("failures")) {

      table.row(
          printable(failure.path("key").asText()),
          failure.path("sequenceNumber").asText(),
          failure.path("attempts").asText(),
          TextFormats.text(failure, "status"),
          nextAttempt(failure, context.now()),
          printable(failure.path("error").asText().replaceAll("\\s*\\R\\s*", " ")));
    }
    if (!table.isEmpty()) {
      context.println("");
      context.println(table);
    }
    if (!consumer.path("next").asText().isEmpty()) {
      context.println("More keys are failing. To list them, pass the last key as --after.");
    }
  }

  private void printConsumers(Iterable<JsonNode> consumers) {
    Table table =
        Table.of("CONSUMER", "SERVICE", ">PENDING", ">OLDEST", ">FAILING KEYS", "NODES", "STATUS");
    for (JsonNode consumer : consumers) {
      long pending = consumer.path("pendingEvents").asLong();
      table.row(
          printable(consumer.path("name").asText()),
          consumer.path("service").asText(),
          count(consumer, "pendingEvents"),
          pending == 0 ? "-" : TextFormats.duration(consumer.path("oldestPendingMs").asLong()),
          count(consumer, "failingKeys"),
          nodes(consumer),
          TextFormats.text(consumer, "status"));
    }
    context.println(table);
  }

  /** Formats a count, with a plus sign if it is a lower bound. */
  static String count(JsonNode row, String field) {
    return TextFormats.text(row, field) + (row.path("lowerBounds").asBoolean() ? "+" : "");
  }

  /** Formats the next attempt of a key or an instance, such as {@code in 8 s} or {@code now}. */
  static String nextAttempt(JsonNode row, Instant now) {
    String next = row.path("nextAttempt").asText("none");
    return next.equals("now") || next.equals("none")
        ? next
        : "in " + TextFormats.duration(Duration.between(now, Instant.parse(next)).toMillis());
  }

  static String nodes(JsonNode consumer) {
    int running = consumer.path("runningOn").size();
    List<String> missing = TextFormats.list(consumer.path("missingOn"));
    if (running == 0) {
      return "none";
    }
    return missing.isEmpty()
        ? Integer.toString(running)
        : running + " (not on " + String.join(", ", missing) + ")";
  }
}
