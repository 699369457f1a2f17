package io.actormesh.durable.reminders;

import static io.actormesh.test.Stages.get;
import static java.time.temporal.ChronoUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.entity.EntityReminder;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.EntityDecision;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.reminder.Reminders;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests calendar reminders with the test kit's clock. */
@MeshTest(
    nodes = 1,
    config =
        "actormesh.state.user = shop\nactormesh.state.url = \"" + CalendarRemindersTest.URL + "\"")
@Tag("full")
class CalendarRemindersTest {

  static final String URL =
      "jdbc:h2:mem:calendar-reminders;DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final ServiceContract<Command> DIGEST =
      ServiceContract.of("digest", Command.class);

  sealed interface Command {}

  record Send(String id, String text, ActorRef<Done> replyTo) implements Command {}

  record Show(String id, ActorRef<Log> replyTo) implements Command {}

  record Subscribe(String id, String cron, String text, ActorRef<Done> replyTo)
      implements Command {}

  sealed interface Event {}

  /** A subscription by a cron expression, or for 02:30 if that is empty. */
  record Subscribed(String cron, String text) implements Event {}

  record Sent(Instant time) implements Event {}

  record Log(List<Instant> times) {}

  @EachNode
  static void node(MeshNodeBuilder node) {
    node.host(
        DurableEntity.builder(DIGEST, Event.class, Log.class)
            .emptyState(id -> new Log(List.of()))
            .fold(
                (log, event) ->
                    event instanceof Sent sent
                        ? new Log(
                            Stream.concat(log.times().stream(), Stream.of(sent.time())).toList())
                        : log)
            .on(
                Subscribe.class,
                Subscribe::replyTo,
                (log, it) ->
                    EntityDecision.persist(
                        new Subscribed(it.cron(), it.text()), next -> Done.done()))
            .on(
                Send.class,
                Send::replyTo,
                (log, send, context) ->
                    EntityDecision.persist(new Sent(context.now()), next -> Done.done()))
            .on(Show.class, Show::replyTo, (log, show) -> EntityDecision.reply(log))
            .build(),
        Placement.keyed("id"));
    node.consume(
        EventConsumer.fromBeginning("schedules", DIGEST, Subscribed.class),
        (event, clients) -> {
          Function<ActorRef<Done>, Send> send =
              replyTo -> new Send(event.key(), event.value().text(), replyTo);
          Reminders<Command> reminders = clients.reminders(DIGEST);
          return event.value().cron().isEmpty()
              ? reminders.daily("digest", LocalTime.of(2, 30), BERLIN, send)
              : reminders.cron("digest", event.value().cron(), BERLIN, send);
        });
  }

  private static void subscribe(MeshCluster mesh, String id, String cron, String text) {
    get(mesh.client(DIGEST).ask(Subscribe::new, id, cron, text));
    mesh.advance(Duration.ZERO);
  }

  private static List<ZonedDateTime> sent(MeshCluster mesh, String id) {
    return get(mesh.client(DIGEST).ask(Show::new, id)).times().stream()
        .map(time -> time.plusSeconds(1).truncatedTo(MINUTES).atZone(BERLIN))
        .toList();
  }

  private static EntityReminder pending(MeshCluster mesh, String id) {
    return get(mesh.entities("digest").reminders(id, 1)).get(0);
  }

  @Test
  void advanceDeliversEachOccurrenceOnceAcrossBothDaylightSavingChanges(MeshCluster mesh) {
    for (int change = 0; change < 2; change++) {
      var transition =
          BERLIN.getRules().nextTransition(mesh.clock().instant().plus(Duration.ofDays(2)));
      Instant start = transition.getInstant().minus(Duration.ofHours(36));
      mesh.advance(Duration.between(mesh.clock().instant(), start));
      String id = "change-" + change;

      for (int day = 0; day < 3; day++) {
        subscribe(mesh, id, "", "");
        mesh.advance(Duration.ofDays(1));
      }
      get(mesh.entities("digest").cancelReminder(id, "digest"));

      assertThat(sent(mesh, id))
          .map(time -> time.toLocalTime().toString())
          .containsExactly("02:30", transition.isGap() ? "03:00" : "02:30", "02:30");
    }
  }

  @Test
  void occurrenceIsNotRepeatedIfItsMessageIsReplacedBeforeARetry(MeshCluster mesh)
      throws SQLException {
    subscribe(mesh, "ann", "0 9 1 * *", "old");
    Instant due = pending(mesh, "ann").due();
    mesh.advance(Duration.between(mesh.clock().instant(), due).plusSeconds(5));
    Instant next = pending(mesh, "ann").due();

    // The row is as if the reply had been lost.
    Sql.execute(
        URL,
        "UPDATE actormesh_reminder SET failures = 1, due = "
            + due.toEpochMilli()
            + ", next_try = "
            + due.plusSeconds(1800).toEpochMilli()
            + " WHERE actor_key = 'ann'");
    subscribe(mesh, "ann", "0 9 1 * *", "new");
    mesh.advance(Duration.ofHours(1));

    assertThat(sent(mesh, "ann")).containsExactly(due.atZone(BERLIN));
    assertThat(pending(mesh, "ann"))
        .isEqualTo(
            new EntityReminder(
                "ann",
                "digest",
                next,
                Duration.ZERO,
                "0 9 1 * * Europe/Berlin",
                0,
                "1/digest/send",
                true));
    get(mesh.entities("digest").erase("ann"));
    assertThat(get(mesh.entities("digest").reminders("ann", 1))).isEmpty();
  }
}
