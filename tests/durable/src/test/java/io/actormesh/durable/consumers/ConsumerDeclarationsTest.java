package io.actormesh.durable.consumers;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.fixtures.Counter;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.database.MariaDbServer;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that invalid consumers prevent the start of a node. */
@Tag("extended")
class ConsumerDeclarationsTest {

  private static void consume(
      MeshNodeBuilder node, String name, ServiceContract<?> source, Class<?> type) {
    node.consume(EventConsumer.fromNow(name, source, type), (event, clients) -> completedFuture(1));
  }

  private static AbstractThrowableAssert<?, ?> assertStartFails(
      String config, Consumer<MeshNodeBuilder> setup) {
    return assertThatThrownBy(
        () ->
            MeshCluster.builder()
                .config(config)
                .each((node, index) -> setup.accept(node))
                .start()
                .close());
  }

  @Test
  void invalidNamesAndLimitsAreRejected() {
    var valid = EventConsumer.fromNow("mail", Blog.CONTRACT, Blog.Entry.class);

    assertThatThrownBy(() -> EventConsumer.fromNow("Order Mail", Blog.CONTRACT, Blog.Entry.class))
        .hasMessageContaining("name: 'Order Mail'");
    assertThatThrownBy(() -> EventConsumer.fromNow("-mail", Blog.CONTRACT, Blog.Entry.class))
        .hasMessageContaining("starting with a letter or digit");
    assertThatThrownBy(() -> valid.withConcurrency(0)).hasMessageContaining("concurrency: 0");
    assertThatThrownBy(() -> valid.withTimeout(Duration.ZERO)).hasMessageContaining("timeout");
  }

  @Tag("full")
  @Test
  void duplicateNamesAndUnsuitableSourcesAreReportedTogether() {
    assertStartFails(
            "",
            node -> {
              Blog.host(node);
              node.host(Blog.contract("plain"), Behaviors::empty);
              consume(node, "twice", Blog.CONTRACT, Blog.Entry.class);
              consume(node, "twice", Blog.CONTRACT, Blog.Entry.class);
              consume(node, "remote", Blog.contract("elsewhere"), Blog.Entry.class);
              consume(node, "unkeyed", Blog.contract("plain"), Blog.Entry.class);
            })
        .hasMessageContainingAll(
            "declared twice", "elsewhere is not hosted", "plain is not a keyed, event-sourced");
  }

  @Test
  void customJournalIsRejected() {
    assertStartFails(
            "pekko.persistence.journal.plugin = pekko.persistence.journal.inmem",
            node -> {
              Blog.host(node);
              consume(node, "mail", Blog.CONTRACT, Blog.Entry.class);
            })
        .hasMessageContaining("require the journal of actormesh-state");
  }

  @Tag("full")
  @Test
  void unsupportedDatabaseIsRejected() throws Exception {
    MariaDbServer database = MariaDbServer.start();
    try {
      assertStartFails(
              Sql.settings(database.createDatabase("consumers")),
              node -> {
                Blog.host(node);
                consume(node, "mail", Blog.CONTRACT, Blog.Entry.class);
              })
          .hasMessageContaining("require PostgreSQL or H2");
    } finally {
      database.stop();
    }
  }

  @Test
  void durableStateIsRejected() {
    assertStartFails(
            "",
            node -> {
              node.host(
                  Counter.CONTRACT,
                  Placement.keyed("name").storing(Counter.Count.class),
                  Counter::new);
              consume(node, "counts", Counter.CONTRACT, Counter.Count.class);
            })
        .hasMessageContainingAll("'counts'", "DurableStateBehavior");
  }

  @Tag("full")
  @Test
  void behaviorThatIsNotPersistentIsRejected() {
    assertStartFails(
            "",
            node -> {
              node.host(Blog.CONTRACT, Blog.placement(), key -> Behaviors.empty());
              consume(node, "mail", Blog.CONTRACT, Blog.Entry.class);
            })
        .hasMessageContaining("does not start as an EventSourcedBehavior");
  }

  @Test
  void typeThatMatchesNoEventIsRejected() {
    assertStartFails(
            "",
            node -> {
              Blog.host(node);
              consume(node, "mail", Blog.CONTRACT, Blog.Command.class);
            })
        .hasMessageContainingAll("No event of blog", "Blog$Command");
  }

  @Tag("full")
  @Test
  void serviceWithThePrefixOfTheSourceIsRejected() {
    assertStartFails(
            "",
            node -> {
              Blog.host(node);
              node.host(Blog.contract("diary"), Blog.placement(), key -> new Blog("blog", key));
              consume(node, "mail", Blog.CONTRACT, Blog.Entry.class);
            })
        .hasMessageContainingAll("'mail'", "'blog|' of blog overlaps", "of diary");
  }

  @Tag("full")
  @Test
  void consumerIsExcludedTogetherWithItsSource() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .environment(index -> Map.of("MESH_SERVICES", "plain"))
            .each(
                (node, index) -> {
                  Blog.host(node);
                  node.host(Blog.contract("plain"), Behaviors::empty);
                  consume(node, "mail", Blog.CONTRACT, Blog.Entry.class);
                })
            .start()) {
      assertThat(mesh.node(0).consumers().stats()).isEmpty();
    }
  }
}
