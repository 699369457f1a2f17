package io.actormesh.durable.consumers;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.events.consumer.NodeConsumers;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.test.Stages;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests consumers across restarts of the whole mesh, with changing declarations. */
@Tag("extended")
class ConsumerRestartTest {
  private static final List<String> KEYS = IntStream.range(0, 50).mapToObj(i -> "k" + i).toList();

  private static MeshCluster start(String database, Consumer<MeshNodeBuilder> consumers) {
    String url = "jdbc:h2:mem:" + database + ";DB_CLOSE_DELAY=-1";
    return MeshCluster.builder()
        .config(Sql.settings(url) + "actormesh.services.default.deadline = 30 s")
        .each(
            (node, index) -> {
              Blog.host(node);
              consumers.accept(node);
            })
        .start();
  }

  private static void writeAll(MeshCluster mesh, String text) {
    KEYS.stream().map(key -> Blog.write(mesh, key, text)).toList().forEach(Stages::get);
  }

  private static EventConsumer<Blog.Posted> fromNow(String name) {
    return EventConsumer.fromNow(name, Blog.CONTRACT, Blog.Posted.class);
  }

  @Test
  void pendingEventsSurviveACrashAndAreDeliveredWithoutAnyCall() {
    BlogReader now = new BlogReader();
    BlogReader beginning = new BlogReader();
    Consumer<MeshNodeBuilder> both =
        node ->
            node.consume(fromNow("now"), now)
                .consume(
                    EventConsumer.fromBeginning("beginning", Blog.CONTRACT, Blog.Posted.class),
                    beginning);
    try (MeshCluster mesh = start("crash", node -> {})) {
      writeAll(mesh, "old");
    }
    now.on("new", (event, clients) -> new CompletableFuture<>());
    try (MeshCluster mesh = start("crash", both)) {
      writeAll(mesh, "new");
      mesh.awaitConsumers("beginning");
    }
    now.accept("new");
    try (MeshCluster mesh = start("crash", both)) {
      mesh.awaitConsumers();
    }

    for (String key : KEYS) {
      assertThat(now.texts(key)).containsExactly("new");
      assertThat(beginning.texts(key)).containsExactly("old", "new");
    }
  }

  @Tag("full")
  @Test
  void drainFinishesTheDeliveryInFlightAndAnUndeclaredConsumerIsListed() throws Exception {
    BlogReader reader = new BlogReader();
    CountDownLatch started = new CountDownLatch(1);
    CompletableFuture<Boolean> slow = new CompletableFuture<>();
    reader.on(
        "slow",
        (event, clients) -> {
          started.countDown();
          return slow;
        });
    try (MeshCluster mesh = start("drain", node -> node.consume(fromNow("mail"), reader))) {
      get(Blog.write(mesh, "ann", "slow"));
      assertThat(started.await(30, SECONDS)).isTrue();
      var drained = mesh.node(0).drain();
      var unused = slow.completeOnTimeout(true, 1, SECONDS);
      get(drained);
    }

    try (MeshCluster mesh = start("drain", node -> {})) {
      NodeConsumers consumers = mesh.node(0).consumers();
      get(Blog.write(mesh, "ann", "unread"));

      ConsumerStatus status = get(consumers.status()).get(0);
      assertThat(status.pendingEvents()).isOne();
      assertThat(status.runningOn()).isEmpty();
      assertThat(status.missingOn()).containsExactly("node-0");

      get(consumers.remove("mail"));
      assertThat(get(consumers.status())).isEmpty();
    }
  }

  @Tag("full")
  @Test
  void changedPartitionCountIsRestoredAndAMissingTriggerIsReported() throws Exception {
    String url = "jdbc:h2:mem:watch;DB_CLOSE_DELAY=-1";
    BlogReader reader = new BlogReader();
    reader.failOn("held");
    try (MeshCluster mesh = start("watch", node -> node.consume(fromNow("mail"), reader))) {
      NodeConsumers consumers = mesh.node(0).consumers();
      mesh.awaitConsumers();
      writeAll(mesh, "first");
      // The trigger now assigns events to partitions in which the node does not look for them.
      Sql.execute(url, "update actormesh_consumer set partitions = 7");
      writeAll(mesh, "held");
      reader.accept("held");

      await()
          .atMost(60, SECONDS)
          .until(() -> Sql.count(url, "actormesh_consumer where partitions = 7") == 0);
      mesh.awaitConsumers();
      for (String key : KEYS) {
        assertThat(reader.texts(key).stream().distinct()).containsExactly("first", "held");
      }

      Sql.execute(url, "drop trigger actormesh_capture");
      await()
          .atMost(60, SECONDS)
          .untilAsserted(
              () -> assertThat(consumers.warnings()).anyMatch(it -> it.contains("missed events")));
    }
  }
}
