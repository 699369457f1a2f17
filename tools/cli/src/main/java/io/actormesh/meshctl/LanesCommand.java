package io.actormesh.meshctl;

import static io.actormesh.meshctl.TextFormats.printable;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that list, limit, pause and resume lanes. */
@Command(
    name = "lanes",
    description = "Lists, limits and pauses the lanes of a workflow or consumer.",
    synopsisSubcommandLabel = "<command>")
final class LanesCommand {
  private static final String OWNER = "The name of the workflow, consumer or subscription.";
  private static final String LANE = "The lane's name.";
  private static final String REVISION =
      "Applies the change only if the lane's 'revision' in the JSON output has this value.";

  private final CommandContext context;

  @Spec private CommandSpec spec = CommandSpec.create();

  LanesCommand(CommandContext context) {
    this.context = context;
  }

  @Command(
      name = "list",
      description = {
        "Lists the lanes that have jobs, retrying or failed instances, their own limits or a pause.",
        "Requires the 'operate' role."
      })
  int list(
      @Parameters(index = "0", paramLabel = "<owner>", description = OWNER) String owner,
      @Parameters(
              index = "1",
              arity = "0..1",
              paramLabel = "<lane>",
              defaultValue = "",
              description = LANE)
          String lane,
      @Option(
              names = "--after",
              paramLabel = "<lane>",
              defaultValue = "",
              description = "Lists the lanes after this one.")
          String after,
      @Option(
              names = "--limit",
              paramLabel = "<n>",
              defaultValue = "100",
              description = "The page size, from 1 to 500. Default: 100.")
          int limit) {
    return execute(
        AdminRequest.get("lanes", required(owner))
            .with("lane", lane)
            .with("after", after)
            .with("limit", Integer.toString(limit)));
  }

  @Command(
      name = "limit",
      description = {
        "Replaces the limits of a lane. Without --rate, the lane has no rate limit.",
        "Requires the 'write' role."
      })
  int limit(
      @Parameters(index = "0", paramLabel = "<owner>", description = OWNER) String owner,
      @Parameters(index = "1", paramLabel = "<lane>", description = LANE) String lane,
      @Option(
              names = "--concurrency",
              paramLabel = "<n>",
              required = true,
              description = "The maximum number of attempts in flight, from 1 to 1024.")
          int concurrency,
      @Option(
              names = "--rate",
              paramLabel = "<rate>",
              description = "The maximum rate of attempts, such as 5/s, 100/min, 20/h or 1000/d.")
          @Nullable String rate,
      @Option(
              names = "--burst",
              paramLabel = "<n>",
              defaultValue = "",
              description =
                  "The number of attempts that can start at once after an idle period. Default: 1.")
          String burst,
      @Option(names = "--if-revision", paramLabel = "<revision>", description = REVISION)
          @Nullable String revision) {
    AdminRequest request =
        ifRevision(change(owner, lane, "limit"), revision)
            .with("concurrency", Integer.toString(concurrency))
            .with("burst", burst);
    return execute(rate == null ? request : withRate(request, rate));
  }

  private AdminRequest withRate(AdminRequest request, String rate) {
    String[] parts = rate.split("/", 2);
    long periodMillis =
        switch (parts.length == 2 && parts[0].matches("[0-9]+") ? parts[1] : "") {
          case "s" -> 1_000;
          case "min" -> 60_000;
          case "h" -> 3_600_000;
          case "d" -> 86_400_000;
          default ->
              throw new ParameterException(
                  spec.commandLine(),
                  "--rate: '"
                      + printable(rate)
                      + "' (expected: a whole number, followed by /s, /min, /h or /d)");
        };
    return request.with("permits", parts[0]).with("periodMs", Long.toString(periodMillis));
  }

  @Command(
      name = "reset",
      description = {"Restores the declared limits of a lane.", "Requires the 'write' role."})
  int reset(
      @Parameters(index = "0", paramLabel = "<owner>", description = OWNER) String owner,
      @Parameters(index = "1", paramLabel = "<lane>", description = LANE) String lane,
      @Option(names = "--if-revision", paramLabel = "<revision>", description = REVISION)
          @Nullable String revision) {
    return execute(ifRevision(change(owner, lane, "reset"), revision));
  }

  private AdminRequest ifRevision(AdminRequest request, @Nullable String revision) {
    // An empty variable in a script must not remove the check.
    if ("".equals(revision)) {
      throw new ParameterException(spec.commandLine(), "--if-revision must not be empty.");
    }
    return revision == null ? request : request.with("revision", revision);
  }

  @Command(
      name = "pause",
      description = {
        "Stops starting attempts in a lane, whose jobs then wait.",
        "Requires the 'operate' role."
      })
  int pause(
      @Parameters(index = "0", paramLabel = "<owner>", description = OWNER) String owner,
      @Parameters(index = "1", paramLabel = "<lane>", description = LANE) String lane) {
    return execute(change(owner, lane, "pause"));
  }

  @Command(
      name = "resume",
      description = {"Ends the pause of a lane.", "Requires the 'operate' role."})
  int resume(
      @Parameters(index = "0", paramLabel = "<owner>", description = OWNER) String owner,
      @Parameters(index = "1", paramLabel = "<lane>", description = LANE) String lane) {
    return execute(change(owner, lane, "resume"));
  }

  private AdminRequest change(String owner, String lane, String action) {
    return AdminRequest.of("POST", "lanes", required(owner), action).with("lane", lane);
  }

  /** Rejects an empty path segment, which would select a different route. */
  private String required(String owner) {
    if (owner.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "<owner> must not be empty.");
    }
    return owner;
  }

  private int execute(AdminRequest request) {
    context.show(context.newClient().execute(request).body(), this::print);
    return ExitStatus.SUCCESS.code();
  }

  /** Prints a page of lanes, or a changed lane. */
  private void print(JsonNode response) {
    Table table =
        Table.of(
            "LANE",
            ">WAITING",
            ">OLDEST",
            ">RUNNING",
            ">RETRYING",
            ">FAILED",
            ">CONCURRENCY",
            "RATE",
            "LIMITS",
            "STATE");
    for (JsonNode lane : response.has("lanes") ? response.path("lanes") : List.of(response)) {
      table.row(
          printable(lane.path("name").asText()),
          lane.path("waiting").asText() + (lane.path("moreWaiting").asBoolean() ? "+" : ""),
          lane.has("oldestMs") ? TextFormats.duration(lane.path("oldestMs").asLong()) : "-",
          lane.path("running").asText(),
          lane.path("retrying").asText() + (lane.path("moreRetrying").asBoolean() ? "+" : ""),
          lane.path("failed").asText(),
          lane.path("concurrency").asText(),
          lane.path("rate").asText("-"),
          lane.path("customLimits").asBoolean() ? "custom" : "declared",
          lane.path("status").asText());
    }
    if (table.isEmpty()) {
      context.println("All lanes are idle, and have the declared limits.");
    } else {
      context.println(table);
    }
    TextFormats.list(response.path("warnings")).forEach(context::println);
    if (!response.path("next").asText().isEmpty()) {
      context.println("To list more lanes, pass the last one as --after.");
    }
  }
}
