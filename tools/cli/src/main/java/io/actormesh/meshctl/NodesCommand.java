package io.actormesh.meshctl;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** The {@code meshctl nodes} command, which lists the nodes of the mesh. */
@Command(
    name = "nodes",
    description =
        "Lists the nodes with their state, the time spent in that state, and any warnings.")
final class NodesCommand implements Callable<Integer> {

  private final CommandContext context;

  NodesCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    context.show(context.newClient().execute(AdminRequest.get("nodes")).body(), this::printTable);
    return ExitStatus.SUCCESS.code();
  }

  private void printTable(JsonNode response) {
    Table table =
        Table.of("NODE", "STATE", "MEMBER", "ZONE", "VERSION", "ADDRESS", "SINCE", "REASON");
    for (JsonNode node : response.path("nodes")) {
      table.row(
          TextFormats.text(node, "name"),
          // The last reported state is misleading, because a minority cannot remove a dead node.
          node.path("reachable").asBoolean(true) ? TextFormats.text(node, "state") : "UNREACHABLE",
          TextFormats.text(node, "member"),
          TextFormats.text(node, "zone"),
          TextFormats.text(node, "version"),
          TextFormats.text(node, "address"),
          TextFormats.age(node, "since", context.now()),
          node.path("why").asText());
    }
    context.println(table);
    for (JsonNode node : response.path("nodes")) {
      for (JsonNode warning : node.path("warnings")) {
        context.println(
            "! "
                + node.path("name").asText()
                + ", "
                + warning.path("check").asText()
                + ": "
                + warning.path("reason").asText());
      }
    }
    context.printMissingNodes(response);
  }
}
