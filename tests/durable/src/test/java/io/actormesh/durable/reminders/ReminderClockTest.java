package io.actormesh.durable.reminders;

import static io.actormesh.test.Stages.get;
import static java.time.ZoneOffset.UTC;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.fixtures.Lease;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.reminder.OrderedWrites;
import io.actormesh.runtime.reminder.ReminderSender;
import io.actormesh.runtime.reminder.Reminders;
import io.actormesh.runtime.reminder.StoredReminders;
import io.actormesh.runtime.state.DatabaseClock;
import io.actormesh.runtime.state.ReminderStore;
import io.actormesh.runtime.state.ReminderStore.StoredReminder;
import io.actormesh.runtime.time.Timers;
import io.actormesh.state.JdbcStateStore;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a reminder sender whose wall clock jumps, on H2 and PostgreSQL. */
@MeshTest(nodes = 1, config = "actormesh.services.lease.deadline = 30 s")
@Tag("full")
class ReminderClockTest {

  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final long DAY = 24 * HOUR;

  @EachNode
  static void node(MeshNodeBuilder node) {
    node.hostWith(
        Lease.CONTRACT,
        Placement.keyed("id").storing(Lease.Event.class, Lease.Log.class),
        (clients, id) -> Lease.create(id, clients.reminders(Lease.CONTRACT)));
  }

  /** A sender with its own database and wall clock, which delivers to one entity of the mesh. */
  private static final class Node {
    final String key = UUID.randomUUID().toString();
    final ReminderStore store;
    final ServiceClient<Lease.Command> client;
    final DatabaseClock clock;
    final Reminders<Lease.Command> reminders;
    final ReminderSender<Lease.Command> sender;
    volatile Duration clockError = Duration.ZERO;

    Node(MeshCluster mesh, ReminderStore store) {
      this.store = store;
      Timers timers = Timers.system();
      client = mesh.client(Lease.CONTRACT);
      clock =
          new DatabaseClock(() -> Instant.now().plus(clockError), timers, store::currentTimeMillis);
      OrderedWrites writes = new OrderedWrites(Runnable::run);
      reminders =
          new StoredReminders<>(
              Lease.CONTRACT,
              "id",
              store,
              writes,
              clock,
              mesh.node(0).system().ignoreRef(),
              () -> {});
      sender =
          new ReminderSender<>(
              client,
              "id",
              store,
              Runnable::run,
              clock,
              timers,
              () -> true,
              task -> new CompletableFuture<>(),
              null);
    }

    void at(String name, Instant time) {
      get(reminders.<Done>at(name, time, replyTo -> new Lease.Due(key, name, replyTo)));
    }

    void every(String name, Duration interval) {
      get(reminders.<Done>every(name, interval, replyTo -> new Lease.Due(key, name, replyTo)));
    }

    void daily(String name, LocalTime time, String label) {
      get(reminders.<Done>daily(name, time, UTC, replyTo -> new Lease.Due(key, label, replyTo)));
    }

    StoredReminder stored(String name) {
      return store.list("lease", key, 10).stream()
          .filter(reminder -> reminder.name().equals(name))
          .findFirst()
          .orElseThrow();
    }

    /** Overwrites the times of a reminder, and returns the new row. */
    @CanIgnoreReturnValue
    StoredReminder overwrite(String name, long dueMillis, long tryMillis, int failures) {
      store.put(stored(name).rescheduled(dueMillis, tryMillis, failures));
      return stored(name);
    }

    int deliveries(String name) {
      List<String> received =
          get(client.<Lease.Log>ask(replyTo -> new Lease.Show(key, replyTo))).came();
      return Collections.frequency(received, name);
    }

    void sendUntil(BooleanSupplier condition) {
      await()
          .atMost(30, SECONDS)
          .until(
              () -> {
                clock.synchronize(store::currentTimeMillis);
                sender.tick();
                return condition.getAsBoolean();
              });
    }
  }

  private static void run(String database, MeshCluster mesh, Consumer<Node> test) throws Exception {
    if (database.equals("h2")) {
      String options = ";DB_CLOSE_DELAY=-1;TIME ZONE=Asia/Kolkata";
      connect("jdbc:h2:mem:" + UUID.randomUUID() + options, mesh, test);
      return;
    }
    try (PostgresDatabase postgres = PostgresDatabase.create()) {
      connect(postgres.url(), mesh, test);
    }
  }

  private static void connect(String url, MeshCluster mesh, Consumer<Node> test) {
    StateSettings settings = new StateSettings(url, "shop", "", Path.of("unused"), 4, true);
    JdbcStateStore state = new JdbcStateStore();
    state.prepare(settings);
    try (ReminderStore store = state.reminders(settings)) {
      test.accept(new Node(mesh, store));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"h2", "postgresql"})
  void jumpsOfTheNodeClockNeitherFireNorDelayReminders(String database, MeshCluster mesh)
      throws Exception {
    run(
        database,
        mesh,
        node -> {
          node.at("expiry", Instant.now().plusMillis(HOUR));
          node.every("tick", Duration.ofSeconds(1));
          for (int hours : new int[] {2, -2, 0}) {
            node.clockError = Duration.ofHours(hours);
            long before = System.currentTimeMillis();
            node.every("hourly", Duration.ofMillis(HOUR));
            assertThat(node.stored("hourly").dueMillis() - HOUR)
                .isBetween(before - 30_000, System.currentTimeMillis() + 30_000);

            int ticks = node.deliveries("tick");
            node.sendUntil(() -> node.deliveries("tick") > ticks);
            assertThat(node.clock.nodeOffset()).isCloseTo(node.clockError, Duration.ofSeconds(30));
          }

          assertThat(node.deliveries("expiry")).isZero();
          assertThat(node.deliveries("hourly")).isZero();
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"h2", "postgresql"})
  void calendarReminderSurvivesDowntimeAndAClockThatIsSetBack(String database, MeshCluster mesh)
      throws Exception {
    run(
        database,
        mesh,
        node -> {
          LocalTime time = LocalTime.now(UTC).plusHours(12);
          List.of("missed", "changed", "ahead", "early")
              .forEach(name -> node.daily(name, time, name));
          long due = node.stored("missed").dueMillis();
          long missed = due - 3 * DAY;
          List.of("missed", "changed").forEach(name -> node.overwrite(name, missed, missed, 2));
          node.store.put(node.stored("ahead").onCalendar(due + 365 * DAY, due + 364 * DAY));
          // A setback of less than an hour must not repeat the occurrence that was just delivered.
          StoredReminder early = node.stored("early").onCalendar(due + DAY, node.clock.millis());
          node.store.put(early);

          node.daily("missed", time, "replaced");
          node.daily("changed", time.plusHours(1), "changed");
          assertThat(node.stored("missed").failures()).isEqualTo(2);
          node.sendUntil(
              () ->
                  node.stored("missed").dueMillis() == due
                      && node.stored("ahead").dueMillis() == due);
          node.daily("missed", time, "replaced");

          assertThat(node.stored("missed").dueMillis()).isEqualTo(due);
          assertThat(node.stored("changed").dueMillis()).isEqualTo(due + HOUR);
          assertThat(node.stored("early")).isEqualTo(early);
          assertThat(List.of("replaced", "missed", "changed", "ahead"))
              .map(node::deliveries)
              .containsExactly(1, 0, 0, 0);
          assertThat(node.store.findScheduledAhead("lease", node.clock.millis(), HOUR, 10))
              .isEmpty();
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"h2", "postgresql"})
  void onlyTimesStoredByAClockThatWasAheadAreCorrected(String database, MeshCluster mesh)
      throws Exception {
    run(
        database,
        mesh,
        node -> {
          long now = node.clock.millis();
          long ahead = now + 2 * HOUR;
          List.of("tick", "backoff").forEach(name -> node.every(name, Duration.ofSeconds(1)));
          List.of("retry", "early", "later")
              .forEach(name -> node.at(name, Instant.ofEpochMilli(ahead)));
          node.every("daily", Duration.ofDays(1));
          List<StoredReminder> valid =
              List.of(
                  node.stored("later"),
                  node.stored("daily"),
                  node.overwrite("backoff", now - HOUR, now + HOUR, 13));
          node.overwrite("tick", ahead, ahead, 0);
          node.overwrite("retry", now, ahead, 1);
          StoredReminder early = node.overwrite("early", now + HOUR, ahead, 1);

          node.sendUntil(() -> node.deliveries("tick") >= 2 && node.deliveries("retry") > 0);

          assertThat(node.stored("early").tryMillis()).isEqualTo(early.dueMillis());
          assertThat(node.store.list("lease", node.key, 10)).containsAll(valid);
        });
  }
}
