package io.actormesh.meshctl;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code meshctl policies history} command, which lists the revisions of a policy. */
@Command(
    name = "history",
    description = "Lists the revisions of a policy with their author, time and settings.")
final class PolicyHistoryCommand implements Callable<Integer> {

  private final CommandContext context;

  @Parameters(
      paramLabel = "<service>",
      description = "The name of the service, or 'default' for all services.")
  private String service = "";

  PolicyHistoryCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    AdminRequest request = AdminRequest.get("policies", service, "history");
    context.show(context.newClient().execute(request).body(), this::printTable);
    return ExitStatus.SUCCESS.code();
  }

  private void printTable(JsonNode response) {
    Table table = Table.of(">REVISION", "AUTHOR", "TIME", "SETTINGS");
    for (JsonNode revision : response.path("revisions")) {
      table.row(
          TextFormats.text(revision, "revision"),
          TextFormats.text(revision, "author"),
          TextFormats.text(revision, "at"),
          TextFormats.settings(revision));
    }
    if (table.isEmpty()) {
      context.println("The policy " + service + " has not been changed at run time.");
    } else {
      table.row("0", "-", "-", "(configuration files)");
      context.println(table);
    }
  }
}
