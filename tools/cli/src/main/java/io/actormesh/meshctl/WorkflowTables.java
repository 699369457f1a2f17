package io.actormesh.meshctl;

import static io.actormesh.meshctl.TextFormats.printable;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;

/** The text output of {@link WorkflowsCommand}. */
final class WorkflowTables {

  private final CommandContext context;

  WorkflowTables(CommandContext context) {
    this.context = context;
  }

  void printWorkflows(JsonNode response) {
    Table table =
        Table.of(
            "WORKFLOW",
            ">RUNNING",
            ">RETRYING",
            ">FAILING",
            ">STUCK",
            ">FAILED",
            "NODES",
            "STATUS");
    for (JsonNode workflow : response.path("workflows")) {
      table.row(
          cell(workflow, "name"),
          ConsumerTables.count(workflow, "running"),
          ConsumerTables.count(workflow, "retrying"),
          ConsumerTables.count(workflow, "failing"),
          ConsumerTables.count(workflow, "stuck"),
          ConsumerTables.count(workflow, "failed"),
          ConsumerTables.nodes(workflow),
          cell(workflow, "status"));
    }
    if (!table.isEmpty()) {
      context.println(table);
    } else if (response.path("missing").isEmpty()) {
      context.println("No workflows are registered.");
    }
    new ConsumerTables(context).printWarnings(response);
  }

  void printInstances(JsonNode page, boolean stuck) {
    Table table = Table.of("ID", "PHASE", "STEP", ">SINCE", ">ATTEMPTS", "STATUS", "ERROR");
    for (JsonNode instance : page.path("instances")) {
      table.row(
          cell(instance, "id"),
          cell(instance, "phase"),
          cell(instance, "step"),
          TextFormats.age(instance, "since", context.now()),
          cell(instance, "attempts"),
          cell(instance, "status"),
          cell(instance, "error"));
    }
    String next = page.path("next").asText();
    if (!table.isEmpty()) {
      context.println(table);
    } else if (next.isEmpty()) {
      context.println(stuck ? "No instances are stuck." : "No instances are running.");
    }
    if (!next.isEmpty()) {
      context.println("To list more instances, pass --after " + printable(next));
    }
  }

  void printFailed(JsonNode page) {
    Table table = Table.of("ID", "LANE", "STEP", ">FAILED", ">ATTEMPTS", "ERROR");
    for (JsonNode instance : page.path("instances")) {
      table.row(
          cell(instance, "id"),
          cell(instance, "lane"),
          cell(instance, "step"),
          TextFormats.age(instance, "failedAt", context.now()),
          cell(instance, "attempts"),
          cell(instance, "error"));
    }
    if (table.isEmpty()) {
      context.println("No instances have failed.");
    } else {
      context.println(table);
      context.println("Revision: " + cell(page, "revision"));
    }
    if (!page.path("next").asText().isEmpty()) {
      context.println("To list more instances, pass --after " + cell(page, "next"));
    }
  }

  void printInstance(JsonNode instance) {
    context.println(cell(instance, "id") + " is " + position(instance) + ".");
    new ConsumerTables(context).printWarnings(instance);
    printField("Status", instance.path("status").asText());
    printField("Lane", instance.path("lane").asText());
    printField("Since", instance.path("since").asText());
    printField("Until", instance.path("due").asText());
    printField("Reason", instance.path("reason").asText());
    if (instance.path("attempts").asInt() > 0) {
      printField("Attempts", instance.path("attempts").asText());
      printField("Next", ConsumerTables.nextAttempt(instance, context.now()));
    }
    printField("Error", instance.path("error").asText());
    printField("Remaining", String.join(", ", TextFormats.list(instance.path("remaining"))));
    printField("Actions", String.join(", ", TextFormats.list(instance.path("actions"))));
    printField("State", instance.path("state").toString());
    Table table = Table.of("TIME", "STEP", "OUTCOME", "DETAIL");
    for (JsonNode entry : instance.path("history")) {
      table.row(
          cell(entry, "time"), cell(entry, "step"), cell(entry, "outcome"), cell(entry, "detail"));
    }
    context.println("");
    context.println(table);
  }

  /** Formats the phase and the step, such as {@code compensating step charge}. */
  static String position(JsonNode instance) {
    String phase = instance.path("phase").asText().toLowerCase(Locale.ROOT);
    String prefix =
        switch (phase) {
          case "running" -> "at";
          case "failed" -> "failed at";
          default -> phase;
        };
    return instance.path("step").asText().isEmpty()
        ? phase
        : prefix + " step " + cell(instance, "step");
  }

  private void printField(String label, String value) {
    if (!value.isEmpty()) {
      context.println(String.format(Locale.ROOT, "%-10s %s", label + ":", singleLine(value)));
    }
  }

  private static String cell(JsonNode row, String field) {
    return singleLine(TextFormats.text(row, field));
  }

  private static String singleLine(String text) {
    return printable(text.replaceAll("\\s*\\R\\s*", " "));
  }
}
