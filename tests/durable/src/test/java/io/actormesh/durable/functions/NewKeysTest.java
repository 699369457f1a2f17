package io.actormesh.durable.functions;

import static io.actormesh.runtime.node.EntityDecision.deleteAfter;
import static io.actormesh.runtime.node.EntityDecision.expireAfter;
import static io.actormesh.runtime.node.EntityDecision.persistAll;
import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.EntityDecision;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the entities that skip their recovery, because their operation mostly has new keys. */
@Tag("full")
class NewKeysTest {

  sealed interface Command {}

  /** Stores one event for each item. A negative number takes items, if there are enough. */
  record Add(String id, int items, String ending, ActorRef<Integer> replyTo) implements Command {}

  record Put(String id) implements Command {}

  record Changed(int by) {}

  record Count(int items) {}

  private static final ServiceContract<Command> CONTRACT = ServiceContract.of("bin", Command.class);

  /** The states on which the commands of each key were decided. */
  private static final Map<String, List<Integer>> DECIDED = new ConcurrentHashMap<>();

  private static final Map<String, Map<Long, Object>> CONSUMED = new ConcurrentHashMap<>();

  private static PostgresDatabase database;
  private static MeshCluster mesh;

  private final String id = newKey();

  @BeforeAll
  static void start() throws Exception {
    database = PostgresDatabase.create();
    DurableEntity<Command, Changed, Count> entity =
        DurableEntity.builder(CONTRACT, Changed.class, Count.class)
            .emptyState(id -> new Count(0))
            .fold((count, changed) -> new Count(count.items() + changed.by()))
            .on(Add.class, Add::replyTo, NewKeysTest::decide)
            .onOneWay(
                Put.class,
                (count, put) -> {
                  decided(put.id()).add(count.items());
                  return List.of(new Changed(1));
                })
            .build();
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(Sql.settings(database.url()) + "actormesh.services.default.deadline = 60 s")
            .each(
                (node, index) ->
                    node.host(entity, Placement.keyed("id"))
                        .consume(
                            EventConsumer.fromBeginning("audit", CONTRACT, Changed.class),
                            (event, clients) -> {
                              CONSUMED
                                  .computeIfAbsent(event.key(), key -> new ConcurrentHashMap<>())
                                  .put(event.sequenceNumber(), event.value());
                              return CompletableFuture.completedStage(0);
                            }))
            .start();
    mesh.awaitConsumers();
  }

  private static EntityDecision<Changed, Count, Integer> decide(Count count, Add add) {
    decided(add.id()).add(count.items());
    if (count.items() + add.items() < 0) {
      throw new IllegalStateException("too few items");
    }
    EntityDecision<Changed, Count, Integer> decision =
        persistAll(
            Collections.nCopies(Math.abs(add.items()), new Changed(Integer.signum(add.items()))),
            Count::items);
    return switch (add.ending()) {
      case "delete" -> deleteAfter(decision);
      case "expire" -> expireAfter(decision, Duration.ofHours(1), new Changed(0));
      default -> decision;
    };
  }

  @AfterAll
  static void stop() {
    if (mesh != null) {
      mesh.close();
    }
    if (database != null) {
      database.close();
    }
  }

  @BeforeEach
  void expectNewKeys() {
    for (int i = 0; i < 32; i++) {
      get(add(newKey(), 1));
    }
  }

  @Test
  void newKeyNeedsNoRecovery() throws Exception {
    String other = newKey();
    // Each recovery selects this column.
    execute("alter table snapshot rename snapshot_payload to hidden");
    try {
      assertThat(get(add(id, 1))).isEqualTo(1);
      assertThat(get(add(id, 1))).isEqualTo(2);
      assertThat(get(add(other, 300))).isEqualTo(300);
    } finally {
      execute("alter table snapshot rename hidden to snapshot_payload");
    }

    assertThat(decided(id)).containsExactly(0, 1);
    mesh.awaitConsumers();
    assertThat(CONSUMED.get(other)).hasSize(300);
    passivate(other);
    assertThat(get(add(other, 0))).isEqualTo(300);
  }

  @Test
  void existingKeysRecoverAndDecideAgain() {
    List<String> keys = IntStream.range(0, 40).mapToObj(i -> id + i).toList();
    IntStream.range(0, 20).forEach(i -> store(keys.get(2 * i), 1));

    var first = keys.stream().map(key -> add(key, 3)).toList();
    var second = keys.stream().map(key -> add(key, -1)).toList();

    for (int i = 0; i < keys.size(); i++) {
      assertThat(get(first.get(i))).isEqualTo(i % 2 == 0 ? 4 : 3);
      assertThat(get(second.get(i))).isEqualTo(i % 2 == 0 ? 3 : 2);
    }
    assertThat(decided(keys.get(0))).containsExactly(0, 0, 1, 4);
    mesh.awaitConsumers();
    assertThat(CONSUMED.get(keys.get(0))).hasSize(5).containsEntry(5L, new Changed(-1));
  }

  @Test
  void operationWithExistingKeysRecoversFirst() {
    store(id, 1);
    for (int i = 0; i < 5; i++) {
      get(add(id, 1));
      passivate(id);
    }
    decided(id).clear();

    assertThat(get(add(id, 1))).isEqualTo(7);
    assertThat(decided(id)).containsExactly(6);
  }

  @Test
  void repliesWithoutEventsAndRejectionsComeFromTheStoredState() {
    store(id, 2);
    assertThat(get(add(id, 0))).isEqualTo(2);
    passivate(id);
    assertThat(get(add(id, -1))).isEqualTo(1);

    assertThat(decided(id)).containsExactly(0, 0, 2, 0, 2);
    assertThatThrownBy(() -> get(add(newKey(), -1))).hasMessageContaining("too few items");
  }

  @Test
  void oneWayMessageEndsAfterItsSecondDecision() {
    store(id, 2);
    for (int i = 0; i < 32; i++) {
      get(client().tell(new Put(newKey())));
    }

    get(client().tell(new Put(id)));

    assertThat(decided(id)).containsExactly(0, 0, 2);
    passivate(id);
    assertThat(get(add(id, 0))).isEqualTo(3);
  }

  @Test
  void sequenceNumbersContinueAfterADeletion() throws Exception {
    get(add(client(), id, 2, "delete"));
    await().until(() -> sequenceNumbers(id).equals(List.of(3L)));
    passivate(id);

    assertThat(get(add(id, 1))).isEqualTo(1);
    assertThat(sequenceNumbers(id)).containsExactly(3L, 4L);
  }

  @Test
  void expiryCommitsWithTheFirstEvent() throws Exception {
    get(add(client(), id, 1, "expire"));

    assertThat(Sql.count(database.url(), "actormesh_reminder where actor_key = '" + id + "'"))
        .isOne();
  }

  @Test
  void snapshotWithoutEventsIsRecovered() throws Exception {
    store(id, 300);
    get(add(id, 1));
    await().until(() -> Sql.count(database.url(), "snapshot" + where(id)) == 1);
    passivate(id);
    mesh.awaitConsumers();
    execute("delete from event_journal" + where(id));
    decided(id).clear();

    assertThat(get(add(id, 1))).isEqualTo(302);
    assertThat(decided(id)).containsExactly(0, 301);
  }

  @Test
  void callWithAnIdempotencyKeyIsDecidedOnce() {
    ServiceClient<Command> once = client().withIdempotencyKey(id);
    assertThat(get(add(once, id, 2, ""))).isEqualTo(2);
    passivate(id);

    assertThat(get(add(once, id, 2, ""))).isEqualTo(2);
    assertThat(decided(id)).containsExactly(0);
  }

  @Test
  void openWriteOfAFormerOwnerIsAwaitedAndDelaysNoOtherKey() throws Exception {
    String model = newKey();
    store(model, 1);
    try (Connection former = Sql.connect(database.url())) {
      former.setAutoCommit(false);
      Sql.execute(
          former,
          """
          insert into event_journal (persistence_id, sequence_number, writer, write_timestamp,
              adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
            select ?, 1, writer, write_timestamp, adapter_manifest, event_ser_id,
              event_ser_manifest, event_payload from event_journal
          """
              + where(model)
              + " and pg_try_advisory_xact_lock(hashtextextended(?, 7355026))",
          "bin|" + id,
          "bin|" + id);

      CompletionStage<Integer> added = add(id, 2);
      await().until(() -> !decided(id).isEmpty());
      assertThat(get(add(newKey(), 1))).isOne();
      former.commit();

      assertThat(get(added)).isEqualTo(3);
    }
  }

  @Test
  void failedRecoveryIsReportedAsWithoutTheAttempt() throws Exception {
    String other = newKey();
    for (String key : List.of(id, other)) {
      store(key, 1);
      mesh.awaitConsumers();
      execute("update event_journal set event_ser_manifest = 'unknown'" + where(key));
    }

    Throwable tentative = catchThrowable(() -> get(add(id, 1)));
    Throwable plain = catchThrowable(() -> get(add(client().withIdempotencyKey(id), other, 1, "")));

    assertThat(decided(id)).containsExactly(0, 0);
    assertThat(List.of(tentative, plain))
        .allSatisfy(
            failure ->
                assertThat(failure)
                    .hasMessageContaining("MESH-STATE-UNAVAILABLE")
                    .hasMessageContaining("Unknown stored type")
                    .cause()
                    .isInstanceOfSatisfying(
                        MeshFailure.class,
                        failed -> assertThat(failed.started()).isEqualTo(Started.NO)));
  }

  private static void store(String key, int items) {
    get(add(key, items));
    passivate(key);
  }

  private static void passivate(String key) {
    get(mesh.entities("bin").passivate(key));
  }

  private static List<Integer> decided(String key) {
    return DECIDED.computeIfAbsent(key, any -> new CopyOnWriteArrayList<>());
  }

  private static CompletionStage<Integer> add(String key, int items) {
    return add(client(), key, items, "");
  }

  private static CompletionStage<Integer> add(
      ServiceClient<Command> client, String key, int items, String ending) {
    return client.ask(replyTo -> new Add(key, items, ending, replyTo));
  }

  private static ServiceClient<Command> client() {
    return mesh.node(0).asService().client(CONTRACT);
  }

  private static List<Long> sequenceNumbers(String key) throws SQLException {
    try (Connection connection = Sql.connect(database.url())) {
      String sql = "select sequence_number from event_journal" + where(key) + " order by 1";
      return Sql.query(connection, sql, row -> row.getLong(1));
    }
  }

  private static void execute(String sql) throws SQLException {
    Sql.execute(database.url(), sql);
  }

  private static String where(String key) {
    return " where persistence_id = 'bin|" + key + "'";
  }

  private static String newKey() {
    return UUID.randomUUID().toString();
  }
}
