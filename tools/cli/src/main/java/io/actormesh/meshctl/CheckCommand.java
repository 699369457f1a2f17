package io.actormesh.meshctl;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** The {@code meshctl check} command, which runs diagnostics on the whole mesh. */
@Command(
    name = "check",
    description = {
      "Observes the whole mesh for one second and lists any problems with their causes and fixes.",
      "Exits with status 1 if there are errors or warnings."
    })
final class CheckCommand implements Callable<Integer> {

  private final CommandContext context;

  CheckCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    JsonNode response = context.newClient().execute(AdminRequest.get("check")).body();
    context.show(response, this::printFindings);
    for (JsonNode finding : response.path("findings")) {
      if (!finding.path("severity").asText().equals("info")) {
        return ExitStatus.PROBLEMS_FOUND.code();
      }
    }
    return ExitStatus.SUCCESS.code();
  }

  private void printFindings(JsonNode response) {
    for (JsonNode finding : response.path("findings")) {
      context.println(
          finding.path("severity").asText().toUpperCase(Locale.ROOT)
              + "  "
              + finding.path("about").asText()
              + "  ("
              + finding.path("code").asText()
              + ")");
      context.println("  " + finding.path("explanation").asText());
      context.println("  → " + finding.path("fix").asText());
      context.println("");
    }
    int findings = response.path("findings").size();
    context.println(
        "Checked "
            + TextFormats.count(response.path("nodes").asLong(), "node")
            + " and "
            + TextFormats.count(response.path("services").asLong(), "service")
            + ": "
            + (findings == 0
                ? "no problems found."
                : TextFormats.count(findings, "finding") + "."));
  }
}
