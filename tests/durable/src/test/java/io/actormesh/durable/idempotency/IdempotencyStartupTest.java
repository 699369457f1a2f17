package io.actormesh.durable.idempotency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.fixtures.Ledger;
import io.actormesh.runtime.node.Placement;
import io.actormesh.state.StateInternals;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.NodeSetup;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the declarations of deduplicated operations that a node rejects at startup. */
@Tag("extended")
class IdempotencyStartupTest {

  private static void assertRejected(String settings, NodeSetup setup, String message) {
    assertThatThrownBy(
            () -> MeshCluster.builder().nodes(1).config(settings).each(setup).start().close())
        .hasStackTraceContaining(message);
  }

  @Test
  void serviceMustBeKeyedAndStoreEvents() {
    String message = "require a keyed, event-sourced service";
    assertRejected(
        "", (node, index) -> node.host(Purse.CONTRACT, () -> Purse.create("one")), message);
    assertRejected(
        "",
        (node, index) -> node.host(Purse.CONTRACT, Placement.keyed("id"), Purse::create),
        message);
  }

  @Test
  void customJournalIsRejected() {
    assertRejected(
        "pekko.persistence.journal.plugin = pekko.persistence.journal.inmem",
        (node, index) -> node.host(Purse.CONTRACT, Purse.placement(), Purse::create),
        "require the journal of the actormesh-state module");
  }

  @Test
  void behaviorMustBeEventSourced() {
    List<Function<String, Behavior<Purse.Command>>> factories =
        List.of(id -> Behaviors.ignore(), DurablePurse::new);
    for (var factory : factories) {
      assertRejected(
          "",
          (node, index) -> node.host(Purse.CONTRACT, Purse.placement(), factory),
          "does not start as an EventSourcedBehavior");
    }
  }

  @Test
  void tableIsCreatedOnlyIfNeededAndAllowed() throws SQLException {
    String url =
        "jdbc:h2:mem:idempotency-tables;DB_CLOSE_DELAY=-1;CASE_INSENSITIVE_IDENTIFIERS=TRUE";
    String settings = Sql.settings(url);
    MeshCluster.builder()
        .nodes(1)
        .config(settings)
        .each((node, index) -> node.host(Purse.EARLIER_CONTRACT, Purse.placement(), Purse::create))
        .start()
        .close();

    assertRejected(
        settings + "actormesh.state.create-tables = off",
        (node, index) -> node.host(Purse.CONTRACT, Purse.placement(), Purse::create),
        "has no table actormesh_idempotency_key");
    assertRejected(
        settings + "actormesh.state.create-tables = off",
        (node, index) -> Ledger.host(node),
        "meshctl tables <your jar> h2 idempotency-keys");
    assertThat(StateInternals.script("postgresql")).contains("actormesh_idempotency_key");
    Sql.execute(url, "shutdown");
  }

  private static final class DurablePurse extends DurableStateBehavior<Purse.Command, Purse.Added> {

    DurablePurse(String id) {
      super(PersistenceId.of("purse", id));
    }

    @Override
    public Purse.Added emptyState() {
      return new Purse.Added(0);
    }

    @Override
    public CommandHandler<Purse.Command, Purse.Added> commandHandler() {
      return (state, command) -> Effect().none();
    }
  }
}
