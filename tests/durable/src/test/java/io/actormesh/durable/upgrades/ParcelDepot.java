package io.actormesh.durable.upgrades;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;
import static io.actormesh.test.Stages.get;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.controller.PolicyChange;
import io.actormesh.runtime.entity.EntityReminder;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.reminder.Reminders;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.jspecify.annotations.Nullable;

/**
 * A second mesh in the same database, which has no arbiter. It stores a policy, a recorded schema,
 * a calendar reminder, and the snapshot of a behavior that functions have verified.
 */
final class ParcelDepot {

  sealed interface Command {}

  record Put(String id, ActorRef<Stock> replyTo) implements Command {}

  record Count(String id, ActorRef<Stock> replyTo) implements Command {}

  /** No stored event has a remark, so only the recorded schema knows that field. */
  record Shelved(Optional<String> remark) {}

  record Stock(int parcels) {}

  /** The types of a release that has dropped the remark. */
  static final class Careless {
    record Shelved() {}
  }

  private static final String SERVICE = "shelf";
  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of(SERVICE, Command.class);
  private static final Shelved EVENT = new Shelved(Optional.empty());
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  /** The key with a snapshot of three events, and a fourth event. */
  private static final String FULL = "full";

  /** The key with the calendar reminder. */
  private static final String LEAP = "leap";

  private final String url;

  /** The number of events that the behavior of {@link #FULL} has applied. */
  private final AtomicInteger applied = new AtomicInteger();

  /** The service's reminders, which only the factory of its behavior can obtain. */
  private volatile @Nullable Reminders<Command> reminders;

  ParcelDepot(String url) {
    this.url = url;
  }

  /** Stores the snapshot with the behavior, and then replaces the behavior with functions. */
  void write() throws SQLException {
    try (MeshCluster mesh = start(this::hostBehavior)) {
      for (int i = 0; i < 4; i++) {
        get(mesh.client(CONTRACT).ask(Put::new, FULL));
      }
      await().atMost(30, SECONDS).until(() -> snapshotMarks().size() == 1);
      get(
          requireNonNull(reminders)
              .<Stock>cron("restock", "30 8 29 FEB *", BERLIN, replyTo -> new Put(LEAP, replyTo)));
    }
    try (MeshCluster mesh = start(node -> hostFunctions(node, Shelved.class, EVENT))) {
      assertThat(count(mesh, FULL)).isEqualTo(4);
      await().atMost(30, SECONDS).until(() -> snapshotMarks().get(0).startsWith("verified/1/"));
      get(
          mesh.node(0)
              .controller()
              .change(
                  new PolicyChange(
                      SERVICE,
                      "deadline = 53 s",
                      false,
                      PolicyChange.ANY,
                      "maja",
                      Duration.ofSeconds(30))));
      for (String rows :
          List.of("service = '$policy'", "service = '$schema'", "message_type like '2/%'")) {
        await(rows)
            .atMost(30, SECONDS)
            .until(() -> Sql.count(url, "actormesh_reminder where " + rows) > 0);
      }
    }
  }

  /** Checks that the schema refuses a careless release, and that the other data takes effect. */
  void check() throws SQLException {
    // On any date, the reminder has missed an occurrence. "every" is the negated start of validity.
    Sql.execute(
        url,
        "update actormesh_reminder set due = %1$d, next_try = %1$d, every = -1 where message_type like '2/%%'"
            .formatted(Instant.parse("2000-02-29T07:30:00Z").toEpochMilli()));
    assertThatThrownBy(
            () ->
                start(node -> hostFunctions(node, Careless.Shelved.class, new Careless.Shelved()))
                    .close())
        .hasStackTraceContaining("remark");

    try (MeshCluster mesh = start(this::hostBehavior)) {
      assertThat(count(mesh, FULL)).isEqualTo(4);
      assertThat(applied).as("the events after the snapshot").hasValue(1);
      assertThat(
              requireNonNull(mesh.node(0).controller().state().policies().get(SERVICE))
                  .current()
                  .text())
          .contains("53 s");

      await().atMost(30, SECONDS).until(() -> reminder(mesh).due().isAfter(Instant.now()));
      assertThat(
              DateTimeFormatter.ofPattern("MM-dd HH:mm")
                  .format(reminder(mesh).due().atZone(BERLIN)))
          .isEqualTo("02-29 08:30");
      assertThat(count(mesh, LEAP)).isOne();
      assertThat(get(mesh.entities(SERVICE).cancelReminder(LEAP, "restock"))).isTrue();
    }
  }

  private MeshCluster start(Consumer<MeshNodeBuilder> release) {
    return Tally.start(
        url, "actormesh { cluster.name = depot, policies.directory = \"\" }", release);
  }

  private static int count(MeshCluster mesh, String id) {
    return get(mesh.client(CONTRACT).ask(Count::new, id)).parcels();
  }

  private static EntityReminder reminder(MeshCluster mesh) {
    return get(mesh.entities(SERVICE).reminders(LEAP, 10)).get(0);
  }

  private List<String> snapshotMarks() throws SQLException {
    try (Connection connection = Sql.connect(url)) {
      return Sql.query(
          connection,
          "select meta_payload from snapshot where persistence_id = 'shelf|full'",
          row -> row.getBytes(1) == null ? "" : new String(row.getBytes(1), US_ASCII));
    }
  }

  private static <E> void hostFunctions(MeshNodeBuilder node, Class<E> eventType, E event) {
    node.host(
        DurableEntity.builder(CONTRACT, eventType, Stock.class)
            .emptyState(id -> new Stock(0))
            .fold((stock, any) -> new Stock(stock.parcels() + 1))
            .on(Put.class, Put::replyTo, (stock, put) -> persist(event, next -> next))
            .on(Count.class, Count::replyTo, (stock, count) -> reply(stock))
            .build(),
        Placement.keyed("id"));
  }

  private void hostBehavior(MeshNodeBuilder node) {
    node.hostWith(
        CONTRACT,
        Placement.keyed("id").storing(Shelved.class, Stock.class),
        (clients, id) -> {
          reminders = clients.reminders(CONTRACT);
          return new Shelf(id);
        });
  }

  private final class Shelf extends EventSourcedBehavior<Command, Shelved, Stock> {
    private final String id;

    Shelf(String id) {
      super(PersistenceId.of(SERVICE, id));
      this.id = id;
    }

    @Override
    public Stock emptyState() {
      return new Stock(0);
    }

    @Override
    public CommandHandler<Command, Shelved, Stock> commandHandler() {
      return (stock, command) ->
          command instanceof Put put
              ? Effect().persist(EVENT).thenReply(put.replyTo(), next -> next)
              : Effect().reply(((Count) command).replyTo(), stock);
    }

    @Override
    public EventHandler<Stock, Shelved> eventHandler() {
      return (stock, event) -> {
        applied.addAndGet(id.equals(FULL) ? 1 : 0);
        return new Stock(stock.parcels() + 1);
      };
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(3, 1);
    }
  }
}
