package io.actormesh.durable.functions;

import static io.actormesh.durable.functions.Baskets.ADDED;
import static io.actormesh.durable.functions.Baskets.CLOSED;
import static io.actormesh.durable.functions.Baskets.CONTRACT;
import static io.actormesh.durable.functions.Baskets.EXPIRED;
import static io.actormesh.test.Stages.get;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.functions.Baskets.Add;
import io.actormesh.durable.functions.Baskets.Changed;
import io.actormesh.durable.functions.Baskets.Close;
import io.actormesh.durable.functions.Baskets.Command;
import io.actormesh.durable.functions.Baskets.Count;
import io.actormesh.durable.functions.Baskets.Get;
import io.actormesh.durable.functions.Baskets.Hold;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.entity.EntityEvent;
import io.actormesh.runtime.entity.EntityReminder;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.ParkedKey;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.time.Timers;
import io.actormesh.runtime.view.View;
import io.actormesh.runtime.view.ViewStatus;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests the deletion and expiry of entities on two nodes, with a consumer and a view. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DeletionContract {

  private static final View<Count> SIZES = Baskets.view("sizes");
  private static final View<Count> REBUILT = Baskets.view("rebuilt");
  private static final ServiceContract<Command> WRAPPED =
      ServiceContract.of("wrapped", Command.class);

  private final Map<String, Map<Long, Changed>> consumed = new ConcurrentHashMap<>();

  /** The stage for which the consumer waits before it handles an event. */
  private volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

  private volatile boolean rebuilds;
  private String url;
  private MeshCluster mesh;
  private String id;

  /** Creates an empty database, and returns its URL. */
  abstract String createDatabase() throws Exception;

  abstract void dropDatabase() throws Exception;

  @BeforeAll
  void start() throws Exception {
    url = createDatabase();
    mesh =
        MeshCluster.builder()
            .nodes(2)
            .config(Sql.settings(url) + "actormesh.services.default.deadline = 60 s")
            .each((node, index) -> describe(node))
            .start();
    mesh.awaitConsumers();
  }

  private void describe(MeshNodeBuilder node) {
    node.host(Baskets.entity(CONTRACT), Placement.keyed("id"))
        .host(
            WRAPPED,
            Placement.keyed("id").storing(Changed.class, Count.class),
            Baskets.entity(WRAPPED)::behavior)
        .view(SIZES)
        .consume(
            EventConsumer.fromBeginning("audit", CONTRACT, Object.class),
            (event, clients) ->
                gate.thenCompose(
                    open -> {
                      consumed
                          .computeIfAbsent(event.key(), key -> new ConcurrentSkipListMap<>())
                          .put(event.sequenceNumber(), (Changed) event.value());
                      if (event.key().startsWith("reminded") && event.sequenceNumber() == 1) {
                        return clients
                            .reminders(CONTRACT)
                            .<Count>every(
                                "more", ofHours(1), replyTo -> new Add(event.key(), 1, replyTo))
                            .thenApply(done -> 0);
                      }
                      return event.key().startsWith("erasing")
                          ? clients.entities("basket").erase(event.key())
                          : CompletableFuture.completedStage(0);
                    }));
    if (rebuilds) {
      node.view(REBUILT);
    }
  }

  @AfterAll
  void stop() throws Exception {
    if (mesh != null) {
      mesh.close();
    }
    dropDatabase();
  }

  @BeforeEach
  void chooseKey() {
    gate.complete(true);
    id = UUID.randomUUID().toString();
  }

  @Test
  void keysThatAreRecreatedAtOnceKeepTheirNewEvents() {
    gate = new CompletableFuture<>();
    List<String> keys = IntStream.range(0, 20).mapToObj(i -> id + "-" + i).toList();
    for (String key : keys) {
      get(add(key, 3));
      assertThat(get(close(key))).isEqualTo(new Count(3));
      assertThat(get(add(key, 1))).isEqualTo(new Count(1));
    }
    keys.forEach(key -> assertThat(stored(key)).hasSize(6));

    gate.complete(true);

    for (String key : keys) {
      awaitStored(key, 5L, 6L);
      get(entities().passivate(key));
      assertThat(size(key)).isOne();
      assertThat(row(SIZES, key)).contains(new Count(1));
    }
    mesh.awaitConsumers();
    keys.forEach(
        key -> assertThat(consumed(key)).containsExactly(ADDED, ADDED, ADDED, CLOSED, ADDED));
  }

  @Test
  void concurrentCommandsAndDeletionsCountEachItemOnce() {
    List<CompletableFuture<Count>> closed = new ArrayList<>();
    List<CompletableFuture<Count>> added = new ArrayList<>();
    for (int i = 1; i <= 40; i++) {
      added.add(i % 3 == 0 ? hold(id, ofHours(1)) : add(id, 1));
      if (i % 4 == 1) {
        closed.add(close(id));
      }
    }
    added.forEach(call -> get(call));
    int deleted = closed.stream().mapToInt(call -> get(call).items()).sum();

    assertThat(size(id)).isEqualTo(40 - deleted);
    get(entities().passivate(id));
    assertThat(size(id)).isEqualTo(40 - deleted);
    assertThat(row(SIZES, id).map(Count::items).orElse(0)).isEqualTo(40 - deleted);
    await().atMost(1, MINUTES).until(() -> stored(id).size() == 1 + 40 - deleted);
  }

  @Test
  void repeatedDeletionDoesNotDeleteTheRecreatedKey() {
    ServiceClient<Command> once = client().withIdempotencyKey(id);
    get(add(id, 2));
    get(once.<Count>ask(replyTo -> new Close(id, replyTo)));
    get(add(id, 1));
    awaitStored(id, 4L, 5L);
    get(entities().passivate(id));

    assertThat(get(once.<Count>ask(replyTo -> new Close(id, replyTo)))).isEqualTo(new Count(2));
    assertThat(size(id)).isOne();
  }

  @Test
  void longHistoryIsErasedWithItsSnapshotAndReminders() throws SQLException {
    id = "reminded-" + id;
    // A single write of this history can exceed the journal's time limit on a busy machine.
    for (int i = 0; i < 21; i++) {
      get(add(id, 100));
    }
    await().atMost(1, MINUTES).until(() -> snapshots(id) == 1);
    MeshNode node = mesh.node(0);
    await().atMost(1, MINUTES).until(() -> reminders(id).contains("more"));
    assertThat(get(entities().keys("", Entities.MAX_LIMIT))).contains(id);

    get(close(id));

    assertThat(get(entities().keys("", Entities.MAX_LIMIT))).doesNotContain(id);
    await().atMost(3, MINUTES).until(() -> reminders(id).isEmpty());
    assertThat(snapshots(id)).isZero();
    assertThat(row(SIZES, id)).isEmpty();
    assertThat(get(entities().events(id, 1, 10)))
        .singleElement()
        .returns("1/$deleted", EntityEvent::type)
        .returns("", EntityEvent::problem);
    var query =
        PersistenceQuery.get(node.system())
            .getReadJournalFor(JdbcReadJournal.class, JdbcReadJournal.Identifier())
            .currentEventsByPersistenceId("basket|" + id, 0, Long.MAX_VALUE);
    assertThat(get(query.runWith(Sink.seq(), node.system())))
        .singleElement()
        .satisfies(envelope -> assertThat(envelope.event()).hasToString("DELETED"));
    get(entities().passivate(id));
    assertThat(get(add(id, 1))).isEqualTo(new Count(1));
  }

  @Test
  void recoveryWithoutAUsableSnapshotStartsAtTheMarker() throws SQLException {
    get(add(id, 1));
    get(close(id));
    awaitStored(id, 3L);
    get(add(id, 250));
    await().atMost(1, MINUTES).until(() -> snapshots(id) == 1);
    get(entities().passivate(id));
    assertThat(get(entities().verify(id))).isEmpty();

    Sql.execute(
        url,
        "update snapshot set snapshot_ser_manifest = '1/gone' where persistence_id = 'basket|"
            + id
            + "'");

    assertThat(size(id)).isEqualTo(250);
  }

  @Test
  void passivatedEntityExpiresWithItsEvent() {
    get(hold(id, ofHours(1)));
    get(entities().passivate(id));
    mesh.advance(ofMinutes(59));
    assertThat(size(id)).isOne();

    mesh.advance(ofMinutes(2));

    assertThat(size(id)).isZero();
    assertThat(consumed(id)).containsExactly(ADDED, EXPIRED);
    assertThat(row(SIZES, id)).isEmpty();
    assertThat(stored(id)).containsExactly(3L);
    assertThat(reminders(id)).isEmpty();
    assertThat(get(add(id, 1))).isEqualTo(new Count(1));
  }

  @Test
  void laterEventRenewsOrCancelsTheExpiry() {
    String canceled = id + "-canceled";
    get(hold(id, ofHours(1)));
    get(hold(id, ofHours(3)));
    get(hold(canceled, ofHours(1)));
    get(add(canceled, 1));
    assertThat(reminders(id)).containsExactly("$expiry-2");

    mesh.advance(ofHours(2));
    assertThat(size(id)).isEqualTo(2);
    mesh.advance(ofHours(2));

    assertThat(size(id)).isZero();
    assertThat(size(canceled)).isEqualTo(2);
    assertThat(reminders(canceled)).isEmpty();
  }

  @Test
  void expiryIsOrderedWithConcurrentRenewals() {
    List<Changed> expected = new ArrayList<>();
    for (int expiries = 0; expiries < 3; ) {
      if (get(hold(id, Duration.ZERO)).items() == 1 && !expected.isEmpty()) {
        expected.add(EXPIRED);
        expiries++;
      }
      expected.add(ADDED);
      // The pause lets some expiries win, and others lose.
      get(
          CompletableFuture.runAsync(
              () -> {},
              Timers.system()
                  .delayedExecutor(Duration.ofMillis(expected.size() % 100), Runnable::run)));
    }
    expected.add(EXPIRED);

    await()
        .atMost(1, MINUTES)
        .pollInterval(100, MILLISECONDS)
        .until(() -> consumed(id).size() >= expected.size());
    assertThat(consumed(id)).isEqualTo(expected);
  }

  @Test
  void erasureAndExpirySurviveCrashesAndAViewIsRebuiltAfterward() {
    String erased = id + "-erased";
    String expiring = id + "-expiring";
    get(add(erased, 1));
    get(close(erased));
    get(add(erased, 2));
    awaitStored(erased, 3L, 4L, 5L);
    get(hold(expiring, ofHours(1)));
    gate = new CompletableFuture<>();
    get(add(id, 2));
    get(close(id));
    rebuilds = true;

    for (MeshNode node : mesh.nodes()) {
      mesh.kill(node);
      mesh.awaitMembers(1);
      mesh.start();
    }
    assertThat(stored(id)).hasSize(4);
    gate.complete(true);
    mesh.advance(ofHours(2));

    assertThat(stored(id)).containsExactly(4L);
    assertThat(consumed(id)).containsExactly(ADDED, ADDED, CLOSED);
    assertThat(consumed(expiring)).containsExactly(ADDED, EXPIRED);
    await().atMost(2, MINUTES).until(() -> get(mesh.view(REBUILT).status()) == ViewStatus.READY);
    assertThat(row(REBUILT, erased)).contains(new Count(2));
    assertThat(row(REBUILT, id)).isEmpty();
    assertThat(row(REBUILT, expiring)).isEmpty();
  }

  @Test
  void consumerThatErasesARecreatedKeyIsAdvisedToKeepItsData() {
    String key = "erasing-" + id;
    gate = new CompletableFuture<>();
    get(add(key, 2));
    gate.complete(true);

    await()
        .atMost(1, MINUTES)
        .untilAsserted(
            () ->
                assertThat(get(mesh.node(0).consumers().parked("audit", 10)))
                    .extracting(ParkedKey::toString)
                    .anySatisfy(
                        parked ->
                            assertThat(parked)
                                .contains("keeps the key's data", "deleteAfter")
                                .doesNotContain("erase the key")));
    get(mesh.node(0).consumers().skip("audit", key, 1));
    mesh.awaitConsumers();
  }

  @Test
  void plainBehaviorRejectsDeletionAndExpiry() {
    ServiceClient<Command> wrapped = mesh.client(WRAPPED);
    get(wrapped.<Count>ask(replyTo -> new Add(id, 1, replyTo)));

    assertThatThrownBy(() -> get(wrapped.<Count>ask(replyTo -> new Close(id, replyTo))))
        .hasMessageContaining("MESH-SERVICE-FAILED");
    assertThatThrownBy(() -> get(wrapped.<Count>ask(replyTo -> new Hold(id, ofHours(1), replyTo))))
        .hasMessageContaining("MESH-SERVICE-FAILED");
    assertThat(get(wrapped.<Count>ask(replyTo -> new Get(id, replyTo)))).isEqualTo(new Count(1));
  }

  private ServiceClient<Command> client() {
    return mesh.client(CONTRACT);
  }

  private Entities entities() {
    return mesh.entities("basket");
  }

  private CompletableFuture<Count> add(String key, int items) {
    return client().ask(replyTo -> new Add(key, items, replyTo));
  }

  private CompletableFuture<Count> hold(String key, Duration time) {
    return client().ask(replyTo -> new Hold(key, time, replyTo));
  }

  private CompletableFuture<Count> close(String key) {
    return client().ask(replyTo -> new Close(key, replyTo));
  }

  private int size(String key) {
    return get(client().<Count>ask(replyTo -> new Get(key, replyTo))).items();
  }

  private Optional<Count> row(View<Count> view, String key) {
    return get(mesh.view(view).awaiting(key, Duration.ofSeconds(30)).get(key));
  }

  private List<Changed> consumed(String key) {
    return List.copyOf(consumed.getOrDefault(key, Map.of()).values());
  }

  private List<Long> stored(String key) {
    return get(entities().events(key, 1, 100)).stream().map(EntityEvent::sequenceNumber).toList();
  }

  private void awaitStored(String key, Long... sequenceNumbers) {
    await()
        .atMost(1, MINUTES)
        .untilAsserted(() -> assertThat(stored(key)).containsExactly(sequenceNumbers));
  }

  private List<String> reminders(String key) {
    return get(entities().reminders(key, 10)).stream().map(EntityReminder::name).toList();
  }

  private long snapshots(String key) throws SQLException {
    return Sql.count(url, "snapshot where persistence_id = 'basket|" + key + "'");
  }
}
