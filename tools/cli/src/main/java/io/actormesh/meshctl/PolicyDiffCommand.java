package io.actormesh.meshctl;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code meshctl policies diff} command, which previews the effect of a policy change. */
@Command(
    name = "diff",
    description = {
      "Shows how the effective settings of each service would change, without applying anything.",
      "Exits with status 1 if there are differences."
    })
final class PolicyDiffCommand implements Callable<Integer> {

  private final CommandContext context;

  @Parameters(
      paramLabel = "<service>",
      description = "The name of the service, or 'default' for all services.")
  private String service = "";

  @Mixin private PolicySettings settings = new PolicySettings();

  @Option(
      names = "--revision",
      paramLabel = "<number>",
      description =
          "Compares with a revision from 'meshctl policies history' instead of new settings.")
  private String revision = "";

  PolicyDiffCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    JsonNode response = context.newClient().execute(changeRequest().with("dryRun", "true")).body();
    List<String> problems = TextFormats.list(response.path("problems"));
    if (!problems.isEmpty()) {
      throw new CommandFailure(ExitStatus.REJECTED, String.join("\n", problems));
    }
    context.show(response, this::printTable);
    return (response.path("differences").isEmpty() ? ExitStatus.SUCCESS : ExitStatus.PROBLEMS_FOUND)
        .code();
  }

  private AdminRequest changeRequest() {
    return revision.isEmpty()
        ? settings.request(service, context.shell())
        : AdminRequest.of("POST", "policies", service, "rollback").with("revision", revision);
  }

  private void printTable(JsonNode response) {
    Table table = Table.of("SERVICE", "SETTING", "CURRENT", "PROPOSED", "NODES");
    Set<JsonNode> nodes = new HashSet<>();
    response.path("differences").forEach(each -> nodes.add(each.path("nodes")));
    for (JsonNode each : response.path("differences")) {
      table.row(
          TextFormats.text(each, "service"),
          TextFormats.text(each, "key"),
          TextFormats.value(each, "now"),
          TextFormats.value(each, "then"),
          nodes.size() > 1 ? String.join(", ", TextFormats.list(each.path("nodes"))) : "all");
    }
    if (table.isEmpty()) {
      context.println("No differences.");
    } else {
      context.println(table);
    }
    TextFormats.list(response.path("warnings")).forEach(warning -> context.println("! " + warning));
    context.printUnvalidatedNodes(response);
    if (!table.isEmpty()) {
      context.println("");
      context.println(
          "To apply exactly these changes, use --if-revision " + response.path("revision") + ".");
    }
  }
}
