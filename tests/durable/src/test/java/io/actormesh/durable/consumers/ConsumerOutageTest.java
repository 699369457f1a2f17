package io.actormesh.durable.consumers;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.CapturedLogs;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a consumer whose database is down at startup and when it acknowledges an event. */
@Tag("full")
class ConsumerOutageTest {

  @Test
  void startWaitsAndAcknowledgementsAreRepeatedAndNoThreadRemains() throws Exception {
    BlogReader reader = new BlogReader();
    CountDownLatch started = new CountDownLatch(1);
    CompletableFuture<Boolean> gate = new CompletableFuture<>();
    reader.on(
        "first",
        (event, clients) -> {
          started.countDown();
          return gate;
        });
    var consumer = EventConsumer.fromBeginning("outage", Blog.CONTRACT, Blog.Posted.class);
    try (PostgresServer database = PostgresServer.start();
        MeshCluster mesh =
            MeshCluster.builder()
                .config(Sql.settings(database.url()) + "actormesh.services.default.deadline = 30 s")
                .each(
                    (node, index) -> {
                      if (index > 0) {
                        Blog.host(node);
                        node.consume(consumer, reader);
                      }
                    })
                .start()) {
      database.crash();
      CompletableFuture<MeshNode> starting;
      try (CapturedLogs log = CapturedLogs.root().start()) {
        starting = CompletableFuture.supplyAsync(mesh::start);
        log.awaitMessage("Failed to access the state database");
      }
      assertThat(starting).isNotDone();
      database.startProcess();
      var consumers = starting.get(90, SECONDS).consumers();
      await().atMost(60, SECONDS).until(() -> consumers.warnings().isEmpty());
      await()
          .atMost(60, SECONDS)
          .ignoreExceptions()
          .until(() -> get(Blog.write(mesh, "probe", "ready")) > 0);

      get(Blog.write(mesh, "ann", "first", "second"));
      assertThat(started.await(30, SECONDS)).isTrue();
      database.crash();
      gate.complete(true);
      await().atMost(30, SECONDS).until(() -> reader.texts("ann").contains("first"));
      database.startProcess();

      await().atMost(60, SECONDS).ignoreExceptions().until(() -> consumers.behind().isEmpty());
      assertThat(reader.texts("ann")).containsExactly("first", "second");
    }
    await()
        .atMost(30, SECONDS)
        .until(
            () ->
                Thread.getAllStackTraces().keySet().stream()
                    .noneMatch(it -> it.getName().startsWith("actormesh-consumer-outage-")));
  }
}
