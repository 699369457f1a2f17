package io.actormesh.durable.types;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.types.Releases.Add;
import io.actormesh.durable.types.Releases.Added;
import io.actormesh.durable.types.Releases.First;
import io.actormesh.durable.types.Releases.Ledger;
import io.actormesh.durable.types.Releases.Second;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replaces a behavior that has its own ID prefix with functions whose state has a new field. */
@Tag("full")
class ReplacedBehaviorTest {
  private final String url =
      "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";

  @Test
  void newFieldIsReplayedUnlessTheEventsAreDeletedAndTheBehaviorContinues() {
    try (MeshCluster mesh = start(ReplacedBehaviorTest::hostBehavior)) {
      for (int count = 1; count <= 4; count++) {
        assertThat(add(mesh, "kept")).isEqualTo(add(mesh, "pruned"));
      }
      String first =
          "event_journal where persistence_id = 'ledger|pruned' and sequence_number = 1 and not deleted";
      await().atMost(Duration.ofSeconds(30)).until(() -> Sql.count(url, first) == 0);
    }
    try (CapturedLogs log = CapturedLogs.root().start();
        MeshCluster mesh = start(ReplacedBehaviorTest::hostFunctions)) {
      assertThat(add(mesh, "kept")).isEqualTo("State[count=5, total=10]");
      assertThat(add(mesh, "pruned")).isEqualTo("State[count=5, total=2]");
      log.awaitMessage("ledger|pruned lacks [State.total]");
    }
    try (MeshCluster mesh = start(ReplacedBehaviorTest::hostBehavior)) {
      assertThat(add(mesh, "kept")).isEqualTo("State[count=6]");
      assertThat(add(mesh, "pruned")).isEqualTo("State[count=6]");
    }
  }

  private static void hostBehavior(MeshNodeBuilder node) {
    node.host(
        Releases.STATES,
        Placement.keyed("id").storing(Added.class, First.State.class),
        id -> new Ledger<>(id, First.LOGIC));
  }

  private static void hostFunctions(MeshNodeBuilder node) {
    node.host(
        DurableEntity.builder(Releases.STATES, Added.class, Second.State.class)
            .persistenceIdPrefix("ledger|")
            .emptyState(id -> Second.LOGIC.empty())
            .fold((state, added) -> Second.LOGIC.add().apply(state, added.points()))
            .on(
                Add.class,
                Add::replyTo,
                (state, add) -> persist(new Added(add.points()), Object::toString))
            .build(),
        Placement.keyed("id"));
  }

  private MeshCluster start(Consumer<MeshNodeBuilder> release) {
    return MeshCluster.builder()
        .nodes(1)
        .config(Sql.settings(url) + "actormesh.services.default.deadline = 30 s")
        .each((node, index) -> release.accept(node))
        .start();
  }

  private static String add(MeshCluster mesh, String id) {
    return get(mesh.client(Releases.STATES).<String>ask(replyTo -> new Add(id, 2, replyTo)));
  }
}
