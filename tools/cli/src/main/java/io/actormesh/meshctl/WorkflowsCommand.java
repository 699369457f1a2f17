package io.actormesh.meshctl;

import static io.actormesh.meshctl.TextFormats.printable;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that list, inspect, retry, cancel and resolve the instances of workflows. */
@Command(
    name = "workflows",
    description = "Lists the workflows, and manages their instances.",
    synopsisSubcommandLabel = "[<command>]")
final class WorkflowsCommand implements Callable<Integer> {

  private static final String WORKFLOW = "The workflow's name.";
  private static final String ID = "The instance's ID.";
  private static final String IF_STEP = "Fails if the instance is at another step.";
  private static final String LANE = "Selects only the instances of this lane.";
  private static final String REASON = "The reason, which appears in the instance's history.";

  private final CommandContext context;

  @Spec private CommandSpec spec = CommandSpec.create();

  WorkflowsCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    return execute(AdminRequest.get("workflows"), new WorkflowTables(context)::printWorkflows);
  }

  @Command(
      name = "list",
      description = {
        "Lists the running instances of a workflow, each with its step and its last error.",
        "Requires the 'operate' role. 'meshctl workflows' lists the workflows with their counts."
      })
  int list(
      @Parameters(index = "0", paramLabel = "<workflow>", description = WORKFLOW) String workflow,
      @Option(
              names = "--stuck",
              description =
                  "Lists only the instances whose step is missing or is still failing after 1 minute.")
          boolean stuck,
      @Option(
              names = "--after",
              paramLabel = "<id>",
              defaultValue = "",
              description = "Lists the instances after this ID, which the previous page names.")
          String after,
      @Option(
              names = "--limit",
              paramLabel = "<n>",
              defaultValue = "100",
              description = "The page size, from 1 to 500. Default: 100.")
          int limit) {
    return execute(
        AdminRequest.get("workflows", required(workflow))
            .with("stuck", stuck ? "true" : "")
            .with("after", after)
            .with("limit", Integer.toString(limit)),
        page -> new WorkflowTables(context).printInstances(page, stuck));
  }

  @Command(
      name = "failed",
      description = {
        "Lists the instances whose last retry has failed, oldest failure first.",
        "Requires the 'operate' role."
      })
  int failed(
      @Parameters(index = "0", paramLabel = "<workflow>", description = WORKFLOW) String workflow,
      @Option(names = "--lane", paramLabel = "<lane>", defaultValue = "", description = LANE)
          String lane,
      @Option(
              names = "--after",
              paramLabel = "<cursor>",
              defaultValue = "",
              description = "Lists the instances after this cursor, which the previous page names.")
          String after,
      @Option(
              names = "--limit",
              paramLabel = "<n>",
              defaultValue = "100",
              description = "The page size, from 1 to 500. Default: 100.")
          int limit) {
    return execute(
        AdminRequest.get("workflows", required(workflow), "failed")
            .with("lane", lane)
            .with("after", after)
            .with("limit", Integer.toString(limit)),
        new WorkflowTables(context)::printFailed);
  }

  @Command(
      name = "retry-failed",
      description = {
        "Retries the failed instances of one lane or of all lanes, each with its whole schedule.",
        "The retry continues in the background. Requires the 'write' role."
      })
  int retryFailed(
      @Parameters(index = "0", paramLabel = "<workflow>", description = WORKFLOW) String workflow,
      @Option(names = "--lane", paramLabel = "<lane>", defaultValue = "", description = LANE)
          String lane,
      @Option(names = "--all", description = "Selects all lanes, or a workflow without lanes.")
          boolean all,
      @Option(
              names = "--if-revision",
              paramLabel = "<revision>",
              description =
                  "Omits the instances that have failed since 'failed' printed this revision.")
          Optional<String> revision) {
    if (all != lane.isEmpty()) {
      throw usageError("Specify either --lane or --all.");
    }
    return execute(
        AdminRequest.of("POST", "workflows", required(workflow), "failed", "retry")
            .with("lane", lane)
            .with("all", all ? "true" : "")
            .with("revision", nonEmpty("--if-revision", revision)),
        response ->
            context.println(
                "Retrying "
                    + TextFormats.count(response.path("count").asLong(), "instance")
                    + "."));
  }

  @Command(
      name = "show",
      description = {
        "Shows a running or finished instance with its history, its last error and its state.",
        "Requires the 'write' role."
      })
  int show(
      @Parameters(index = "0", paramLabel = "<workflow>", description = WORKFLOW) String workflow,
      @Parameters(index = "1", paramLabel = "<id>", description = ID) String id) {
    return execute(
        AdminRequest.get("workflows", required(workflow), "instance").with("id", id),
        new WorkflowTables(context)::printInstance);
  }

  @Command(
      name = "retry",
      description = {
        "Retries a failed instance, or a failing step without waiting for its next attempt.",
        "Requires the 'write' role."
      })
  int retry(
      @Parameters(index = "0", paramLabel = "<workflow>", description = WORKFLOW) String workflow,
      @Parameters(index = "1", paramLabel = "<id>", description = ID) String id,
      @Option(names = "--if-step", paramLabel = "<step>", description = IF_STEP)
          Optional<String> step,
      @Option(
              names = "--if-failed-at",
              paramLabel = "<time>",
              description =
                  "Fails unless the instance still has the failure with this 'failedAt' in the JSON of 'failed'.")
          Optional<String> failedAt) {
    return execute(
        action(workflow, id, "retry")
            .with("step", nonEmpty("--if-step", step))
            .with("failedAt", nonEmpty("--if-failed-at", failedAt)),
        response ->
            context.println(
                "Retrying "
                    + printable(id)
                    + ", which is "
                    + WorkflowTables.position(response)
                    + "."));
  }

  @Command(
      name = "cancel",
      description = {
        "Cancels an instance, so that its successful steps are compensated.",
        "A running step first needs its outcome, which 'resolve' can declare.",
        "Requires the 'write' role."
      })
  int cancel(
      @Parameters(index = "0", paramLabel = "<workflow>", description = WORKFLOW) String workflow,
      @Parameters(index = "1", paramLabel = "<id>", description = ID) String id,
      @Option(names = "--reason", paramLabel = "<text>", defaultValue = "", description = REASON)
          String reason,
      @Option(names = "--if-step", paramLabel = "<step>", description = IF_STEP)
          Optional<String> step) {
    return execute(
        action(workflow, id, "cancel")
            .with("reason", reason)
            .with("step", nonEmpty("--if-step", step)),
        response -> {
          context.println(
              "Canceled "
                  + printable(id)
                  + ", which is "
                  + WorkflowTables.position(response)
                  + ".");
          if (response.path("phase").asText().equals("RUNNING")) {
            context.println(
                "The cancellation waits for the outcome of this step. If the step keeps failing, declare the outcome with 'meshctl workflows resolve'.");
          }
        });
  }

  @Command(
      name = "resolve",
      description = {
        "Declares the outcome of an instance's current step, so that the instance continues.",
        "Fails if the instance is at another step. Requires the 'write' role."
      })
  int resolve(
      @Parameters(index = "0", paramLabel = "<workflow>", description = WORKFLOW) String workflow,
      @Parameters(index = "1", paramLabel = "<id>", description = ID) String id,
      @Parameters(
              index = "2",
              paramLabel = "<step>",
              description = "The current step, or 'undo:<step>' for its compensation.")
          String step,
      @Parameters(
              index = "3",
              paramLabel = "<outcome>",
              description = {
                "'succeeded' if the step has taken effect, or 'rejected' if it has not and the earlier steps must be compensated.",
                "A compensation can only be declared succeeded."
              })
          String outcome,
      @Option(names = "--reason", paramLabel = "<text>", defaultValue = "", description = REASON)
          String reason) {
    return execute(
        action(workflow, id, "resolve")
            .with("step", step)
            .with("outcome", outcome)
            .with("reason", reason),
        response ->
            context.println(
                "Resolved "
                    + printable(step)
                    + " of "
                    + printable(id)
                    + ", which is now "
                    + WorkflowTables.position(response)
                    + "."));
  }

  private AdminRequest action(String workflow, String id, String action) {
    return AdminRequest.of("POST", "workflows", required(workflow), action).with("id", id);
  }

  /** Rejects an empty condition, which an unset variable in a script would turn into none. */
  private String nonEmpty(String option, Optional<String> value) {
    if (value.filter(String::isEmpty).isPresent()) {
      throw usageError(option + " must not be empty.");
    }
    return value.orElse("");
  }

  /** Rejects an empty path segment, which would select a different route. */
  private String required(String workflow) {
    if (workflow.isEmpty()) {
      throw usageError("<workflow> must not be empty.");
    }
    return workflow;
  }

  /** Returns an error that is printed with the usage of the running subcommand. */
  private ParameterException usageError(String message) {
    return new ParameterException(
        spec.commandLine().getParseResult().subcommand().commandSpec().commandLine(), message);
  }

  private int execute(AdminRequest request, Consumer<JsonNode> textPrinter) {
    context.show(context.newClient().execute(request).body(), textPrinter);
    return ExitStatus.SUCCESS.code();
  }
}
