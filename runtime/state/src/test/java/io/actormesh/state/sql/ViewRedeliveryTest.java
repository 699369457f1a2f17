package io.actormesh.state.sql;

import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Item;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventBatch;
import io.actormesh.runtime.events.EventProcessor;
import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.DeliveryExecutor;
import io.actormesh.runtime.replay.RetryRecorder;
import io.actormesh.runtime.state.ConsumerRegistration;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.runtime.state.view.ViewStore;
import io.actormesh.runtime.view.LocalViews;
import io.actormesh.runtime.view.View;
import io.actormesh.state.row.Positions;
import io.actormesh.test.Stages;
import io.actormesh.test.VirtualTime;
import io.actormesh.test.database.Sql;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Deliveries that are repeated, overlap or come late, as they do while a partition moves. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public class ViewRedeliveryTest {

  record Log(String text) {}

  private static final EventSource SOURCE = new EventSource("item", "item|", 8);

  private static final Semaphore HANGING = new Semaphore(0);

  /** Concatenates the events. The event "-" deletes the row, "!" fails, and "~" hangs. */
  private static final View<Log> VIEW =
      View.of("logs", 1, Item.CONTRACT, Log.class)
          .fold(
              String.class,
              (row, event) ->
                  switch (event.value()) {
                    case "-" -> Optional.empty();
                    case "!" -> throw new AssertionError("the fold failed");
                    case "~" -> {
                      HANGING.acquireUninterruptibly();
                      yield Optional.of(new Log("released"));
                    }
                    default -> Optional.of(new Log(row.map(Log::text).orElse("") + event.value()));
                  });

  private static final ConsumerRegistration REGISTRATION =
      new ConsumerRegistration(
          VIEW.table().consumer(), SOURCE, true, Optional.of(ViewStore.derivedTable(VIEW.table())));

  private final List<LocalViews> nodes = new ArrayList<>();
  private final List<EventProcessor> writers = new ArrayList<>();
  private ConsumerFixture fixture;
  private RegisteredConsumer consumer;

  public String startDatabase() throws Exception {
    return ConsumerFixture.h2("view-redelivery");
  }

  public void stopDatabase() throws Exception {}

  @BeforeAll
  void start() throws Exception {
    fixture = new ConsumerFixture(startDatabase());
    startNode();
    startNode();
    consumer = fixture.register(REGISTRATION);
  }

  /** Starts the views of a node without a delivery engine, so that the test delivers the events. */
  private void startNode() {
    Consumers capture =
        (Consumers)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Consumers.class},
                (proxy, method, arguments) -> {
                  writers.add((EventProcessor) arguments[arguments.length - 1]);
                  return new CompletableFuture<>();
                });
    LocalViews node =
        new LocalViews(
            List.of(VIEW),
            service -> true,
            new LocalViews.Environment(
                () -> fixture.database,
                capture,
                new VirtualTime(),
                InstantSource.system(),
                Runnable::run,
                Runnable::run,
                1));
    nodes.add(node);
    get(node.start());
  }

  @AfterAll
  void stop() throws Exception {
    nodes.forEach(LocalViews::close);
    if (fixture != null) {
      fixture.close();
    }
    stopDatabase();
  }

  private List<StoredEvent> persist(String key, Object... events) throws Exception {
    fixture.persist(SOURCE, key, events);
    return fixture.pending(consumer, key);
  }

  private static final class NewThreads implements DeliveryExecutor {
    @Override
    public void execute(Runnable task) {
      new Thread(task).start();
    }

    @Override
    public CompletionStage<?> reserve(String group, long bytes) {
      return CompletableFuture.allOf();
    }

    @Override
    public void admit(String group) {}
  }

  private CompletionStage<?> deliver(int node, List<StoredEvent> events) {
    String key = events.get(0).key();
    return writers
        .get(node)
        .process(
            new EventBatch(
                consumer.name(),
                key,
                SOURCE.persistenceId(key),
                events.get(0).sequenceNumber(),
                events.get(events.size() - 1).sequenceNumber(),
                events.stream()
                    .map(it -> new Event<>(key, it.sequenceNumber(), it.time(), it.payload().get()))
                    .toList(),
                0,
                new CallContext("", "", "", Priority.SHEDDABLE, 0, 1, null, null, Baggage.EMPTY),
                new NewThreads(),
                consumer,
                ConsumerFixture.acknowledgement(events).get(0),
                new RetryRecorder(DeliveryAttempt.first(1)),
                () -> false));
  }

  /** Returns the stored row as {@code text@sequenceNumber}. */
  private List<String> row(String key) throws SQLException {
    try (Connection connection = Sql.connect(fixture.url)) {
      return Jdbc.query(
          connection,
          "SELECT text, mesh_sequence_number FROM actormesh_view_logs_v1 WHERE mesh_key = ?",
          row -> row.getString(1) + "@" + row.getLong(2),
          key);
    }
  }

  @Test
  void redeliveryChangesNothingEvenAfterTheRowWasDeleted() throws Exception {
    List<StoredEvent> events = persist("again", "a", "b", "-");

    get(deliver(0, events.subList(0, 2)));
    get(deliver(1, events.subList(0, 2)));
    assertThat(row("again")).containsExactly("ab@2");

    get(deliver(0, events));
    get(deliver(1, events.subList(0, 1)));
    assertThat(row("again")).containsExactly("null@3");
  }

  @Test
  void twoNodesWithOverlappingBatchesApplyEachEventOnce() throws Exception {
    List<List<StoredEvent>> keys = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      keys.add(persist("race-" + i, "a", "b", "c", "d"));
    }

    for (int i = 0; i < keys.size(); i++) {
      List<StoredEvent> events = keys.get(i);
      List.of(deliver(0, events.subList(0, 1 + i % 4)), deliver(1, events)).forEach(Stages::get);

      assertThat(row("race-" + i)).containsExactly("abcd@4");
      assertThat(fixture.pending(consumer, "race-" + i)).isEmpty();
    }
  }

  @Test
  void lateDeliveryDoesNotRestoreAnErasedKey() throws Exception {
    List<StoredEvent> old = persist("erased", "a", "b");
    fixture.erase("item|erased");

    get(deliver(0, old));
    assertThat(row("erased")).isEmpty();

    List<StoredEvent> reused = persist("erased", "x", "y", "z");
    get(deliver(0, old));
    get(deliver(1, reused));
    assertThat(row("erased")).containsExactly("xyz@3");
  }

  /** Deletes events like a restore that does not replace the other tables. */
  private void loseEvents(String key, long after) throws SQLException {
    String lost = " WHERE persistence_id = 'item|" + key + "' AND sequence_number > " + after;
    // The triggers retain pending events, unless their persistence ID has no consumer.
    Sql.execute(fixture.url, "UPDATE event_journal SET persistence_id = 'lost|" + key + "'" + lost);
  }

  private List<String> warnings() {
    return fixture.database.warnings().stream().filter(each -> each.contains("ahead")).toList();
  }

  @Test
  void rowWithLostEventsIsReportedEvenAfterTheEntityHasPassedIt() throws Exception {
    get(deliver(0, persist("restored", "a", "X", "Y", "Z")));
    loseEvents("restored", 1);
    List<StoredEvent> events = persist("restored", "b", "c", "d", "e");

    assertThat(Stages.succeeds(deliver(0, events.subList(0, 1)))).isFalse();
    assertThat(Stages.succeeds(deliver(0, events))).isFalse();

    assertThat(row("restored")).containsExactly("aXYZ@4");
    assertThat(warnings()).singleElement().asString().contains("ahead of the journal");

    fixture.store().redeliver(consumer, "restored", 1);
    get(deliver(0, fixture.pending(consumer, "restored")));
    assertThat(row("restored")).containsExactly("abcde@5");
    assertThat(warnings()).isEmpty();
  }

  @Test
  void scanFindsARowAfterItsFirstPage() throws Exception {
    String insert =
        "INSERT INTO actormesh_view_logs_v1 (mesh_key, mesh_deleted, mesh_sequence_number) ";
    Sql.execute(
        fixture.url,
        insert
            + "SELECT 'scan' || n, TRUE, 0 FROM generate_series(1, "
            + Positions.PAGE
            + ") g(n)");
    Sql.execute(fixture.url, insert + "VALUES ('scanned last', TRUE, 1)");
    fixture.register(REGISTRATION);

    assertThat(warnings()).isEmpty();
    assertThat(warnings()).hasSize(1);

    Sql.execute(fixture.url, "DELETE FROM actormesh_view_logs_v1 WHERE mesh_key LIKE 'scan%'");
    assertThat(warnings()).isEmpty();
  }

  @Test
  void lostPendingEventsAreReportedWithAFix() throws Exception {
    persist("pending", "a", "X");
    persist("pending", "Y");
    loseEvents("pending", 1);
    RegisteredConsumer restarted = fixture.register(REGISTRATION);

    String warning = warnings().get(0);
    assertThat(warning).contains("'view:logs:1' is ahead of the journal");
    Sql.execute(fixture.url, warning.substring(warning.indexOf("DELETE")));

    assertThat(warnings()).isEmpty();
    persist("pending", "b");
    persist("pending", "c");
    assertThat(fixture.payloads(restarted, "pending")).containsExactly("a", "b", "c");
  }

  @Test
  void eventsAfterASkippedEventAreApplied() throws Exception {
    List<StoredEvent> events = persist("skipped", "a", "b", "c");
    fixture.store().skip(consumer, "skipped", 1);

    get(deliver(0, events));

    assertThat(row("skipped")).containsExactly("bc@3");
  }

  @Test
  void hangingFoldDelaysOnlyItsKey() throws Exception {
    CompletionStage<?> hanging = deliver(0, persist("hanging", "~"));
    try {
      await().until(HANGING::hasQueuedThreads);

      get(deliver(0, persist("bystander", "a")));

      assertThat(row("bystander")).containsExactly("a@1");
    } finally {
      HANGING.release();
    }
    get(hanging);
    assertThat(row("hanging")).containsExactly("released@1");
  }

  @Test
  void failingFoldOrRejectedRowFailsOnlyItsKey() throws Exception {
    Sql.execute(fixture.url, "ALTER TABLE actormesh_view_logs_v1 ADD CHECK (text <> 'rejected')");
    List<List<StoredEvent>> keys =
        List.of(
            persist("k1", "a"), persist("k2", "!"), persist("k3", "rejected"), persist("k4", "b"));

    List<CompletionStage<?>> results = new ArrayList<>();
    keys.forEach(events -> results.add(deliver(0, events)));

    assertThat(results).map(Stages::succeeds).containsExactly(true, false, false, true);
    assertThat(row("k4")).containsExactly("b@1");
    assertThat(fixture.pending(consumer, "k2")).hasSize(1);
    assertThat(fixture.pending(consumer, "k3")).hasSize(1);
  }
}
