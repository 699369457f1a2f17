package io.actormesh.meshctl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code meshctl policies get} command, which shows the effective policies. */
@Command(
    name = "get",
    description = {
      "Shows the effective settings of a service, the source of each value, and the values that differ between its hosts.",
      "Without a service name, lists the policies that were set at run time."
    })
final class PolicyGetCommand implements Callable<Integer> {

  private final CommandContext context;

  @Parameters(arity = "0..1", paramLabel = "<service>", description = "The name of the service.")
  private String service = "";

  @Option(names = "--all", description = "Includes settings that have their default value.")
  private boolean all;

  PolicyGetCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (service.isEmpty()) {
      context.show(
          context.newClient().execute(AdminRequest.get("policies")).body(), this::printPolicies);
    } else {
      AdminClient client = context.newClient();
      ObjectNode policy = client.execute(AdminRequest.get("policies", service)).body().deepCopy();
      policy.setAll(
          (ObjectNode) client.execute(AdminRequest.get("policies", service, "differences")).body());
      context.show(policy, this::printSettings);
    }
    return ExitStatus.SUCCESS.code();
  }

  private void printPolicies(JsonNode response) {
    Table table = Table.of("POLICY", ">REVISION", "AUTHOR", "AGE", "SETTINGS");
    for (JsonNode policy : response.path("policies")) {
      table.row(
          TextFormats.text(policy, "name"),
          TextFormats.text(policy, "revision"),
          TextFormats.text(policy, "author"),
          TextFormats.age(policy, "at", context.now()),
          TextFormats.settings(policy));
    }
    if (table.isEmpty()) {
      context.println(
          "No policies have been set at run time; the nodes' configuration files apply.");
    } else {
      context.println(table);
    }
    for (JsonNode policy : response.path("policies")) {
      TextFormats.list(policy.path("refusedHere"))
          .forEach(reason -> context.println("! " + policy.path("name").asText() + ": " + reason));
    }
  }

  private void printSettings(JsonNode response) {
    Table table = Table.of("SETTING", "VALUE", "SOURCE");
    addRows(table, "", response.path("values"));
    response
        .path("operations")
        .properties()
        .forEach(each -> addRows(table, each.getKey() + ": ", each.getValue()));
    if (table.isEmpty()) {
      context.println("All settings have their default values. Use --all to show them.");
    } else {
      context.println(table);
    }
    printDifferences(response);
    context.println("");
    context.println("Revision " + response.path("revision").asText());
  }

  private void printDifferences(JsonNode response) {
    Table table = Table.of("SETTING", "NODES", "VALUE");
    for (JsonNode each : response.path("differences")) {
      table.row(
          TextFormats.text(each, "setting"),
          String.join(", ", TextFormats.list(each.path("nodes"))),
          TextFormats.text(each, "value"));
    }
    if (!table.isEmpty()) {
      context.println("");
      context.println("! The configuration differs between the nodes that host " + service + ":");
      context.println(table);
    }
    context.printMissingNodes(response);
  }

  private void addRows(Table table, String prefix, JsonNode values) {
    values
        .properties()
        .forEach(
            each -> {
              JsonNode value = each.getValue();
              if (all || !value.path("level").asText().equals("default")) {
                table.row(
                    prefix + each.getKey(),
                    TextFormats.value(value, "value"),
                    TextFormats.text(value, "origin"));
              }
            });
  }
}
