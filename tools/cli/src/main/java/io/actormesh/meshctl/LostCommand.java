package io.actormesh.meshctl;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code meshctl lost} command, which lets a mesh resume without its missing nodes. */
@Command(
    name = "lost",
    description = {
      "Declares nodes permanently lost, so that a mesh without a majority removes them and resumes.",
      LostCommand.RISK,
      "Fails if a node is unknown or responds, or if the mesh has a majority or would still lack one. Requires the 'write' role."
    })
final class LostCommand implements Callable<Integer> {

  static final String RISK =
      "If such a node still runs behind a network partition, singletons and entities run twice, which can corrupt their data.";

  private final CommandContext context;

  @Parameters(
      arity = "1..*",
      paramLabel = "<node>",
      description =
          "The names or addresses of the nodes, separated by spaces. With an arbiter, use addresses.")
  private List<String> nodes = new ArrayList<>();

  @Option(
      names = "--yes",
      description =
          "Confirms that the processes of the nodes have stopped. Without this option, the command only validates the request and exits with status 2.")
  private boolean confirmed;

  LostCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (nodes.stream().anyMatch(String::isBlank)) {
      throw new CommandFailure(ExitStatus.USAGE, "<node> must not be empty.");
    }
    AdminRequest request =
        AdminRequest.of("POST", "nodes", "lost")
            .with("nodes", String.join(",", nodes))
            .with(confirmed ? "confirm" : "dryRun", "true");
    context.show(context.newClient().execute(request).body(), this::printResult);
    if (!confirmed) {
      throw new CommandFailure(
          ExitStatus.USAGE,
          "Nothing was changed.\n"
              + RISK
              + "\nMake sure that the processes have stopped, then repeat the command with --yes.");
    }
    return ExitStatus.SUCCESS.code();
  }

  private void printResult(JsonNode response) {
    String names = String.join(", ", TextFormats.list(response.path("nodes")));
    if (confirmed) {
      context.println("Declared permanently lost: " + names + ".");
      context.println(RISK);
      context.println(
          "The mesh resumes within seconds, unless it waits for other nodes too. Run 'meshctl check' to verify it.");
    } else {
      context.println("Would declare permanently lost: " + names + ".");
    }
  }
}
