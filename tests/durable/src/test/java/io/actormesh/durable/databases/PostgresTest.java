package io.actormesh.durable.databases;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Cart;
import io.actormesh.fixtures.Cart.AddItem;
import io.actormesh.fixtures.Cart.Contents;
import io.actormesh.fixtures.CartMesh;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests two nodes that store carts in a real PostgreSQL. */
@Tag("full")
class PostgresTest {

  private static PostgresServer database;
  private static MeshCluster mesh;

  @BeforeAll
  static void start() throws Exception {
    database = PostgresServer.start();
    mesh = CartMesh.start(2, database.settings());
  }

  @AfterAll
  static void tearDown() throws Exception {
    if (mesh != null) {
      mesh.close();
    }
    if (database != null) {
      database.close();
    }
  }

  private static ServiceClient<Cart.Command> carts() {
    return mesh.node(0).asService().client(Cart.CONTRACT);
  }

  private static CompletionStage<Contents> add(String cartId) {
    return carts().ask(replyTo -> new AddItem(cartId, "tea", 1, replyTo));
  }

  private static Contents addAndWait(String cartId) throws Exception {
    return add(cartId).toCompletableFuture().get(25, SECONDS);
  }

  private static MeshFailure failure(CompletionStage<?> call) throws Exception {
    try {
      Object reply = call.toCompletableFuture().get(25, SECONDS);
      throw new AssertionError("Expected a failure, but got " + reply);
    } catch (ExecutionException failed) {
      return (MeshFailure) requireNonNull(failed.getCause());
    }
  }

  @Test
  void callsFailFastDuringDatabaseOutageAndNoDataIsLost() throws Exception {
    for (int i = 1; i <= 5; i++) {
      assertThat(addAndWait("away").changes()).isEqualTo(i);
    }
    database.crash();

    // The first calls detect the outage and open the circuit breaker, so later calls fail fast.
    for (int i = 0; i < 4; i++) {
      assertThat(failure(add("other-" + i)).code()).isEqualTo(FailureCode.STATE_UNAVAILABLE);
    }
    // A call that waited for the database instead would fail with MESH-DEADLINE.
    CompletionStage<Contents> later =
        carts()
            .withDeadline(Duration.ofSeconds(5))
            .ask(replyTo -> new AddItem("away", "tea", 1, replyTo));
    assertThat(failure(later).code()).isEqualTo(FailureCode.STATE_UNAVAILABLE);

    database.startProcess();
    await().atMost(20, SECONDS).ignoreExceptions().until(() -> addAndWait("back").changes() > 0);
    await().atMost(20, SECONDS).ignoreExceptions().until(() -> addAndWait("away").changes() == 6);
    assertThat(database.count("event_journal where persistence_id = 'cart|away'")).isEqualTo(6);
  }

  @Test
  void conflictingWriteIsRejectedAndNextActorRecoversAllEvents() throws Exception {
    addAndWait("fenced");
    // Simulate a write by a stale actor on a node that was paused, removed from the cluster and
    // then resumed.
    database.execute(
        """
        insert into event_journal (persistence_id, sequence_number, writer, write_timestamp,
            adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
          select persistence_id, 2, writer, write_timestamp, adapter_manifest, event_ser_id,
            event_ser_manifest, event_payload
          from event_journal where persistence_id = 'cart|fenced'
        """);

    MeshFailure rejected = failure(add("fenced"));

    assertThat(rejected.code()).isEqualTo(FailureCode.STATE_UNAVAILABLE);
    assertThat(rejected).hasMessageContainingAll("has stored events", "SQLSTATE 23505");
    await().atMost(20, SECONDS).ignoreExceptions().until(() -> addAndWait("fenced").changes() >= 3);
    assertThat(addAndWait("fenced")).isEqualTo(new Contents(Map.of("tea", 4), 4));
  }

  @Test
  void repeatedSnapshotReadFailuresDoNotAffectOtherCarts() throws Exception {
    database.execute(
        """
        insert into snapshot (persistence_id, sequence_number, created, snapshot_ser_id,
            snapshot_ser_manifest, snapshot_payload)
          select 'cart|bad-' || n, 1, 0, 7355026, '2/cart/contents', ''
          from generate_series(0, 9) n
        """);
    // Wait until both nodes have reconnected, in case another test has stopped the database.
    for (int i = 0; i < 10; i++) {
      String cart = "before-" + i;
      await().atMost(20, SECONDS).ignoreExceptions().until(() -> addAndWait(cart).changes() > 0);
    }

    for (int i = 0; i < 10; i++) {
      assertThat(failure(add("bad-" + i))).hasMessageContaining("2/cart/contents");
    }
    assertThat(addAndWait("beside-bad").changes()).isEqualTo(1);
  }

  @Test
  void unreadableEventFailsOnlyItsCartAndReportsReason() throws Exception {
    addAndWait("unreadable");
    addAndWait("readable");
    database.execute(
        "update event_journal set event_ser_manifest = '1/cart/parcel'"
            + " where persistence_id = 'cart|unreadable'");
    // Replace both nodes, so that a new actor has to recover the cart from the journal.
    mesh.drain(mesh.node(1));
    mesh.start();
    mesh.drain(mesh.node(0));
    mesh.start();

    MeshFailure failure = failure(add("unreadable"));

    assertThat(failure.code()).isEqualTo(FailureCode.STATE_UNAVAILABLE);
    assertThat(failure).hasMessageContaining("1/cart/parcel");
    assertThat(addAndWait("readable").changes()).isEqualTo(2);
  }
}
