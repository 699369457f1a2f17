package io.actormesh.durable.functions;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Ledger;
import io.actormesh.fixtures.Ledger.Balance;
import io.actormesh.fixtures.Ledger.Command;
import io.actormesh.fixtures.Ledger.Posted;
import io.actormesh.fixtures.LedgerBehavior;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replaces the implementation of an entity whose data stays in H2. */
@Tag("full")
class ReplacedEntityTest {

  private final String url =
      "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
  private final AtomicInteger folds = new AtomicInteger();

  private long run(Consumer<MeshNodeBuilder> host, ToLongFunction<ServiceClient<Command>> calls) {
    folds.set(0);
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(
                Sql.settings(url)
                    + "actormesh.services.ledger.deadline = 30 s, actormesh.state.replay-check = off")
            .each((node, index) -> host.accept(node))
            .start()) {
      return calls.applyAsLong(mesh.client(Ledger.CONTRACT));
    }
  }

  /** Returns functions that multiply each amount by the version of their fold. */
  private Consumer<MeshNodeBuilder> functions(int version) {
    BiFunction<Balance, Posted, Balance> fold =
        (state, event) -> {
          folds.incrementAndGet();
          return state.after(new Posted(event.name(), version * event.cents()));
        };
    return node ->
        node.host(Ledger.builder(fold).foldVersion(version).build(), Placement.keyed("id"));
  }

  private static Consumer<MeshNodeBuilder> behavior(boolean deletesEvents) {
    return node -> LedgerBehavior.host(node, deletesEvents);
  }

  private static long fill(ServiceClient<Command> client, int events) {
    return get(Ledger.fill(client, "ann", events, 1)).cents();
  }

  @Test
  void functionsReplaceABehaviorAndBackAndANewFoldIgnoresTheSnapshots() throws Exception {
    assertThat(run(behavior(false), client -> fill(client, 300))).isEqualTo(300);
    assertThat(run(functions(1), client -> fill(client, 1))).isEqualTo(301);

    assertThat(run(functions(1), client -> fill(client, 1))).isEqualTo(302);
    assertThat(folds).as("the events after the snapshot").hasValue(1);

    assertThat(run(functions(2), client -> fill(client, 1))).isEqualTo(606);
    assertThat(Sql.count(url, "snapshot where persistence_id = 'ledger|ann'")).isOne();

    // This behavior does not even declare the type of the snapshot.
    assertThat(run(behavior(false), client -> fill(client, 1))).isEqualTo(304);
  }

  @Test
  void snapshotThatCannotBeReadIsIgnored() throws Exception {
    assertThat(run(functions(1), client -> fill(client, 250))).isEqualTo(250);
    Sql.execute(url, "update snapshot set snapshot_ser_manifest = '1/ledger/Former'");

    assertThat(run(functions(1), client -> fill(client, 1))).isEqualTo(251);
  }

  @Test
  void snapshotThatReplacesDeletedEventsIsKeptAndANewFoldFailsInsteadOfLosingThem() {
    var unused =
        run(
            behavior(true),
            client -> {
              IntStream.range(0, 3).forEach(i -> fill(client, 10));
              await()
                  .atMost(60, SECONDS)
                  .until(
                      () ->
                          Sql.count(
                                  url,
                                  "event_journal where persistence_id = 'ledger|ann' and sequence_number = 1")
                              == 0);
              return 0;
            });

    assertThat(run(functions(1), client -> fill(client, 250))).isEqualTo(280);
    assertThatThrownBy(() -> run(functions(2), client -> fill(client, 1)))
        .hasMessageContaining("MESH-STATE");
    assertThat(run(behavior(true), client -> fill(client, 1))).isEqualTo(281);
  }
}
