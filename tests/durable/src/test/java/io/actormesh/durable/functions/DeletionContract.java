package io.actormesh.durable.functions;

import static io.actormesh.durable.functions.Baskets.ADDED;
import static io.actormesh.durable.functions.Baskets.CLOSED;
import static io.actormesh.durable.functions.Baskets.CONTRACT;
import static io.actormesh.durable.functions.Baskets.EXPIRED;
import static io.actormesh.test.Stages.get;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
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
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.view.View;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.sql.SQLException;
import java.time.Duration;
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

  static final View<Count> SIZES = Baskets.view("sizes");
  static final View<Count> REBUILT = Baskets.view("rebuilt");
  static final ServiceContract<Command> WRAPPED = ServiceContract.of("wrapped", Command.class);

  final Map<String, Map<Long, Changed>> consumed = new ConcurrentHashMap<>();

  /** The stage for which the consumer waits before it handles an event. */
  volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

  volatile boolean rebuilds;
  private String url;
  MeshCluster mesh;
  String id;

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

  ServiceClient<Command> client() {
    return mesh.client(CONTRACT);
  }

  Entities entities() {
    return mesh.entities("basket");
  }

  CompletableFuture<Count> add(String key, int items) {
    return client().ask(replyTo -> new Add(key, items, replyTo));
  }

  CompletableFuture<Count> hold(String key, Duration time) {
    return client().ask(replyTo -> new Hold(key, time, replyTo));
  }

  CompletableFuture<Count> close(String key) {
    return client().ask(replyTo -> new Close(key, replyTo));
  }

  int size(String key) {
    return get(client().<Count>ask(replyTo -> new Get(key, replyTo))).items();
  }

  Optional<Count> row(View<Count> view, String key) {
    return get(mesh.view(view).awaiting(key, Duration.ofSeconds(30)).get(key));
  }

  List<Changed> consumed(String key) {
    return List.copyOf(consumed.getOrDefault(key, Map.of()).values());
  }

  List<Long> stored(String key) {
    return get(entities().events(key, 1, 100)).stream().map(EntityEvent::sequenceNumber).toList();
  }

  void awaitStored(String key, Long... sequenceNumbers) {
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
