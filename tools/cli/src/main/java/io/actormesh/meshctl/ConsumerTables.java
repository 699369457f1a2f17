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
    printMissing(response);
  }

  /** Prints the nodes that failed to read their database. */
  void printMissing(JsonNode response) {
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
    Table table = Table.of("KEY", ">EVENT", ">ATTEMPTS", "RETRY IN", "ERROR");
    for (JsonNode failure : consumer.path("failures")) {
      Instant next = Instant.parse(failure.path("nextAttempt").asText());
      table.row(
          printable(failure.path("key").asText()),
          failure.path("sequenceNumber").asText(),
          failure.path("attempts").asText(),
          TextFormats.duration(Duration.between(context.now(), next).toMillis()),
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
    Table table = Table.of("CONSUMER", "SERVICE", ">PENDING", ">OLDEST", ">FAILING KEYS", "NODES");
    for (JsonNode consumer : consumers) {
      long pending = consumer.path("pendingEvents").asLong();
      table.row(
          printable(consumer.path("name").asText()),
          consumer.path("service").asText(),
          Long.toString(pending),
          pending == 0 ? "-" : TextFormats.duration(consumer.path("oldestPendingMs").asLong()),
          consumer.path("failingKeys").asText(),
          nodes(consumer));
    }
    context.println(table);
  }

  static String nodes(JsonNode consumer) {
    return hosts(consumer) + (consumer.path("paused").asBoolean() ? " (paused)" : "");
  }

  private static String hosts(JsonNode consumer) {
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
