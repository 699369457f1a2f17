package io.actormesh.meshctl;

import static io.actormesh.meshctl.TextFormats.printable;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that list event consumers, retry and skip failed events, and retire a consumer. */
@Command(
    name = "consumers",
    description = "Lists and manages event consumers, including views and topic subscriptions.",
    synopsisSubcommandLabel = "[<command>]")
final class ConsumersCommand implements Callable<Integer> {

  private static final String CONSUMER = "The consumer's name.";

  private final CommandContext context;

  @Spec private CommandSpec spec = CommandSpec.create();

  ConsumersCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    return list();
  }

  @Command(
      name = "list",
      description = {
        "Lists the event consumers with their backlog, including views and topic subscriptions.",
        "'meshctl consumers' does the same."
      })
  int list() {
    return execute(AdminRequest.get("consumers"), new ConsumerTables(context)::printList);
  }

  @Command(
      name = "show",
      description = {
        "Shows a consumer and its failing keys, each with the failed event and its error.",
        "Requires the 'operate' role."
      })
  int show(
      @Parameters(paramLabel = "<consumer>", description = CONSUMER) String consumer,
      @Option(
              names = "--after",
              paramLabel = "<key>",
              defaultValue = "",
              description =
                  "Lists the keys after this key. Pass the last key of the previous page.")
          String after,
      @Option(
              names = "--limit",
              paramLabel = "<n>",
              defaultValue = "100",
              description = "The page size, from 1 to 500. Default: 100.")
          int limit) {
    return execute(
        AdminRequest.get("consumers", required("<consumer>", consumer))
            .with("after", after)
            .with("limit", Integer.toString(limit)),
        new ConsumerTables(context)::printDetails);
  }

  @Command(
      name = "retry",
      description = {
        "Retries failing keys now instead of after their backoff.",
        "Requires the 'operate' role."
      })
  int retry(
      @Parameters(index = "0", paramLabel = "<consumer>", description = CONSUMER) String consumer,
      @Parameters(
              index = "1",
              arity = "0..1",
              paramLabel = "<key>",
              defaultValue = "",
              description = "The failing key.")
          String key,
      @Option(names = "--all", description = "Retries all failing keys.") boolean all) {
    if (all != key.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "Specify either <key> or --all.");
    }
    return execute(
        action(consumer, "retry").with("key", key).with("all", all ? "true" : ""),
        response -> {
          long keys = response.path("retriedKeys").asLong();
          context.println(
              keys == 0 && !all
                  ? "Key " + printable(key) + " is not failing."
                  : "Retrying " + TextFormats.count(keys, "key") + ".");
        });
  }

  @Command(
      name = "skip",
      description = {
        "Skips the failed event of a key, which the consumer then never receives.",
        "Fails if the key is not failing at this event. Requires the 'write' role."
      })
  int skip(
      @Parameters(index = "0", paramLabel = "<consumer>", description = CONSUMER) String consumer,
      @Parameters(index = "1", paramLabel = "<key>", description = "The failing key.") String key,
      @Parameters(
              index = "2",
              paramLabel = "<event>",
              description =
                  "The sequence number of the failed event, or 'all' for all pending events, even if none has failed.")
          String event) {
    return execute(
        action(consumer, "skip").with("key", key).with("sequenceNumber", event),
        response ->
            context.println(
                (event.equals("all")
                        ? "Skipped all pending events"
                        : "Skipped event " + printable(event))
                    + " of "
                    + printable(key)
                    + "."));
  }

  @Command(
      name = "retire",
      description = {
        "Permanently deletes a consumer that no node runs, and discards its backlog.",
        "Retiring a view also drops its table.",
        "Requires the 'write' role."
      })
  int retire(@Parameters(paramLabel = "<consumer>", description = CONSUMER) String consumer) {
    return execute(
        action(consumer, "retire"),
        response ->
            context.println(
                "Retired "
                    + consumer
                    + " and discarded "
                    + (response.path("lowerBounds").asBoolean() ? "at least " : "")
                    + TextFormats.count(response.path("discardedEvents").asLong(), "pending event")
                    + "."));
  }

  @Command(
      name = "pause",
      description = {
        "Stops the delivery on all nodes, also across restarts. New events stay pending.",
        "Takes 6 seconds. Requires the 'operate' role."
      })
  int pause(
      @Parameters(index = "0", paramLabel = "<consumer>", description = CONSUMER) String consumer) {
    return execute(
        action(consumer, "pause"), response -> context.println("Paused " + consumer + "."));
  }

  @Command(name = "resume", description = "Resumes a paused consumer. Requires the 'operate' role.")
  int resume(
      @Parameters(index = "0", paramLabel = "<consumer>", description = CONSUMER) String consumer) {
    return execute(
        action(consumer, "resume"), response -> context.println("Resuming " + consumer + "."));
  }

  @Command(
      name = "redeliver",
      description = {
        "Delivers the events of a key again, or rebuilds its row in a view.",
        "The consumer must be paused. Requires the 'write' role."
      })
  int redeliver(
      @Parameters(index = "0", paramLabel = "<consumer>", description = CONSUMER) String consumer,
      @Parameters(index = "1", paramLabel = "<key>", description = "The key.") String key,
      @Parameters(
              index = "2",
              paramLabel = "<event>",
              description = "The first sequence number, which must be 1 for a view.")
          long event) {
    return execute(
        action(consumer, "redeliver").with("key", key).with("sequenceNumber", Long.toString(event)),
        response ->
            context.println(
                "Added "
                    + TextFormats.count(response.path("affected").asLong(), "event")
                    + " to the backlog."));
  }

  @Command(
      name = "reevaluate",
      description = {
        "Retries a failing key, and runs its last call again if that call was rejected.",
        "Requires the 'write' role."
      })
  int reevaluate(
      @Parameters(index = "0", paramLabel = "<consumer>", description = CONSUMER) String consumer,
      @Parameters(index = "1", paramLabel = "<key>", description = "The failing key.") String key) {
    return execute(
        action(consumer, "reevaluate").with("key", key),
        response ->
            context.println(
                response.path("affected").asLong() == 0
                    ? "Key " + printable(key) + " is not failing."
                    : "Retrying 1 key."));
  }

  private AdminRequest action(String consumer, String action) {
    return AdminRequest.of("POST", "consumers", required("<consumer>", consumer), action);
  }

  /** Rejects an empty path segment, which would select a different route. */
  private String required(String label, String value) {
    if (value.isEmpty()) {
      throw new ParameterException(spec.commandLine(), label + " must not be empty.");
    }
    return value;
  }

  private int execute(AdminRequest request, Consumer<JsonNode> textPrinter) {
    context.show(context.newClient().execute(request).body(), textPrinter);
    return ExitStatus.SUCCESS.code();
  }
}
