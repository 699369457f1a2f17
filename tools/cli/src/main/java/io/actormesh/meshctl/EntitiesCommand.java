package io.actormesh.meshctl;

import static io.actormesh.meshctl.TextFormats.printable;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that list, inspect, passivate and erase the entities of a keyed service. */
@Command(
    name = "entities",
    description = {
      "Lists, inspects, passivates and erases the entities of a keyed service.",
      "All of these commands require the 'write' role."
    },
    synopsisSubcommandLabel = "<command>")
final class EntitiesCommand {

  private static final String SERVICE = "The name of a keyed service.";
  private static final String KEY = "The entity's key.";
  private static final String LIMIT = "The page size, from 1 to 500. Default: 100.";

  private final CommandContext context;

  EntitiesCommand(CommandContext context) {
    this.context = context;
  }

  @Command(
      name = "list",
      description = "Lists the keys that have stored events or state, one per line.")
  int list(
      @Parameters(paramLabel = "<service>", description = SERVICE) String service,
      @Option(
              names = "--after",
              paramLabel = "<key>",
              defaultValue = "",
              description =
                  "Lists the keys after this key. Pass the last key of the previous page.")
          String after,
      @Option(names = "--limit", paramLabel = "<n>", defaultValue = "100", description = LIMIT)
          int limit) {
    return show(
        request("GET", service, "keys").with("after", after).with("limit", Integer.toString(limit)),
        response -> response.path("keys").forEach(key -> context.println(printable(key.asText()))));
  }

  @Command(
      name = "events",
      description = "Shows an entity's events, or its durable state, as one JSON object per line.")
  int events(
      @Parameters(index = "0", paramLabel = "<service>", description = SERVICE) String service,
      @Parameters(index = "1", paramLabel = "<key>", description = KEY) String key,
      @Option(
              names = "--from",
              paramLabel = "<n>",
              defaultValue = "1",
              description = "The first sequence number to show.")
          long from,
      @Option(names = "--limit", paramLabel = "<n>", defaultValue = "100", description = LIMIT)
          int limit) {
    return show(
        request("GET", service, "events")
            .with("key", key)
            .with("from", Long.toString(from))
            .with("limit", Integer.toString(limit)),
        response -> response.path("events").forEach(event -> context.println(event.toString())));
  }

  @Command(name = "passivate", description = "Stops an entity's actor. Its stored state is kept.")
  int passivate(
      @Parameters(index = "0", paramLabel = "<service>", description = SERVICE) String service,
      @Parameters(index = "1", paramLabel = "<key>", description = KEY) String key) {
    return show(
        request("POST", service, "passivate").with("key", key),
        response -> context.println("Passivated " + service + " " + key + "."));
  }

  @Command(
      name = "erase",
      description =
          "Stops an entity's actor and permanently deletes its events, snapshots, state and"
              + " reminders.")
  int erase(
      @Parameters(index = "0", paramLabel = "<service>", description = SERVICE) String service,
      @Parameters(index = "1", paramLabel = "<key>", description = KEY) String key) {
    return show(
        request("POST", service, "erase").with("key", key),
        response ->
            context.println(
                "Erased "
                    + service
                    + " "
                    + key
                    + ". Deleted rows: "
                    + response.path("deleted")
                    + "."));
  }

  @Command(
      name = "verify",
      description = {
        "Replays the events of a DurableEntity, and discards the snapshots that differ from them.",
        "Without a key, it verifies all entities. Exits with status 1 if there was a difference."
      })
  int verify(
      @Parameters(index = "0", paramLabel = "<service>", description = SERVICE) String service,
      @Parameters(index = "1", arity = "0..1", paramLabel = "<key>", description = KEY)
          @Nullable String key)
      throws InterruptedException {
    if (key != null && key.isEmpty()) {
      throw new CommandFailure(
          ExitStatus.USAGE, "The key is empty. To verify all entities, omit the argument.");
    }
    AdminRequest request = request("POST", service, "verify").with("key", key == null ? "" : key);
    return new EntityVerification(context, request).run().code();
  }

  @Command(
      name = "reminders",
      description = "Lists pending reminders by due time, with overdue reminders first.")
  int reminders(
      @Parameters(paramLabel = "<service>", description = SERVICE) String service,
      @Option(
              names = "--key",
              paramLabel = "<key>",
              defaultValue = "",
              description = "Lists only the reminders of the entity with this key.")
          String key,
      @Option(names = "--limit", paramLabel = "<n>", defaultValue = "100", description = LIMIT)
          int limit) {
    return show(
        request("GET", service, "reminders")
            .with("key", key)
            .with("limit", Integer.toString(limit)),
        this::printReminders);
  }

  @Command(
      name = "release-keys",
      description = {
        "Deletes an entity's idempotency keys whose outcome is unknown, so their calls run again.",
        "First verify in its events that none of these calls has taken effect."
      })
  int releaseKeys(
      @Parameters(index = "0", paramLabel = "<service>", description = SERVICE) String service,
      @Parameters(index = "1", paramLabel = "<key>", description = KEY) String key) {
    return show(
        request("POST", service, "release-keys").with("key", key),
        response ->
            context.println(
                "Released "
                    + TextFormats.count(response.path("deleted").asLong(), "idempotency key")
                    + "."));
  }

  @Command(name = "cancel-reminder", description = "Deletes a reminder.")
  int cancelReminder(
      @Parameters(index = "0", paramLabel = "<service>", description = SERVICE) String service,
      @Parameters(index = "1", paramLabel = "<key>", description = KEY) String key,
      @Parameters(index = "2", paramLabel = "<name>", description = "The reminder's name.")
          String name) {
    return show(
        request("POST", service, "cancel-reminder").with("key", key).with("reminder", name),
        response ->
            context.println(
                response.path("deleted").asInt() > 0
                    ? "Canceled the reminder " + name + "."
                    : service + " " + key + " has no reminder " + name + "."));
  }

  private void printReminders(JsonNode response) {
    Table table = Table.of("KEY", "NAME", "DUE", "SCHEDULE", ">FAILURES", "MESSAGE");
    for (JsonNode reminder : response.path("reminders")) {
      table.row(
          printable(reminder.path("key").asText()),
          printable(reminder.path("name").asText()),
          reminder.path("due").asText(),
          scheduleOf(reminder),
          reminder.path("failures").asText(),
          reminder.path("type").asText()
              + (reminder.path("readable").asBoolean() ? "" : " (unknown type)"));
    }
    context.println(table);
  }

  private static String scheduleOf(JsonNode reminder) {
    long intervalMillis = reminder.path("intervalMs").asLong();
    if (intervalMillis > 0) {
      return "every " + TextFormats.duration(intervalMillis);
    }
    String schedule = reminder.path("schedule").asText();
    return schedule.isEmpty() ? "once" : printable(schedule);
  }

  private static AdminRequest request(String method, String service, String action) {
    return AdminRequest.of(method, "entities", service, action);
  }

  private int show(AdminRequest request, Consumer<JsonNode> textPrinter) {
    context.show(context.newClient().execute(request).body(), textPrinter);
    return ExitStatus.SUCCESS.code();
  }
}
