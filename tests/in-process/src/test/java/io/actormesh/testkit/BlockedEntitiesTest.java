package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.Placement;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;

/** Tests the reports, the thread pools and the shutdown of a node with blocked entities. */
@Tag("full")
@Execution(CONCURRENT)
class BlockedEntitiesTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final ServiceContract<Command> CARTS = ServiceContract.of("carts", Command.class);

  private final Semaphore database = new Semaphore(0);
  private final CountDownLatch interrupted = new CountDownLatch(1);

  sealed interface Command {}

  enum Wait {
    NONE,
    INTERRUPTIBLY,
    UNINTERRUPTIBLY
  }

  /** Replies with a description of the handler's thread. */
  record Query(String key, Wait mode, ActorRef<String> replyTo) implements Command {}

  @AfterEach
  void unblock() {
    database.release(10_000);
  }

  @Test
  void stuckEntitiesAreReportedAndTheirThreadsAreReplaced() {
    try (MeshCluster mesh =
        start("services.carts { execution = blocking, blocking-threads = 2, deadline = 1 s }")) {
      var unused = block(mesh, 2, Wait.INTERRUPTIBLY);

      awaitAdmin(mesh, "/metrics", "mesh_handlers_stuck{operation=\"query\",service=\"carts\"} 2");
      awaitAdmin(
          mesh,
          "/mesh/v1/check",
          "CHECK-STUCK",
          "'secret-0'",
          "Semaphore.acquire",
          "BlockedEntitiesTest",
          "restart node " + mesh.node(0).name());
      assertThat(admin(mesh, "/health/ready")).contains("stuck in query");
      for (String path : List.of("/health/ready", "/metrics", "/mesh/v1/nodes")) {
        assertThat(admin(mesh, path)).doesNotContain("secret", "Semaphore");
      }
      await()
          .atMost(TIMEOUT)
          .ignoreExceptions()
          .until(() -> get(query(mesh, "other", Wait.NONE)) != null);

      unblock();
      await().atMost(TIMEOUT).until(() -> !admin(mesh, "/metrics").contains("handlers_stuck{"));
      assertThat(admin(mesh, "/metrics").lines())
          .filteredOn(line -> line.matches("mesh_instance_bound\\{.*blocking-threads.*"))
          .singleElement()
          .asString()
          .endsWith(" 2.0");
    }
  }

  @Test
  void serviceThatUsesUpItsShareOfTheSharedPoolIsNamed() {
    try (MeshCluster mesh = start("services.carts.deadline = 60 s")) {
      List<CompletionStage<String>> calls = queries(mesh, 300, Wait.INTERRUPTIBLY);

      awaitAdmin(mesh, "/mesh/v1/check", "The service:carts thread pool is starved");
      unblock();
      calls.forEach(BlockedEntitiesTest::get);
    }
  }

  @Test
  void virtualThreadsLetAThousandEntitiesBlockOrFallBackToTheDefaultPool() {
    boolean virtual = Runtime.version().feature() >= 21;
    try (MeshCluster mesh =
        start(
            "services.carts { execution = blocking, blocking-threads = virtual, deadline = 60 s }")) {
      List<CompletionStage<String>> calls = block(mesh, virtual ? 1000 : 16, Wait.INTERRUPTIBLY);

      assertThat(admin(mesh, "/metrics").lines())
          .filteredOn(line -> line.contains("limit=\"blocking-threads"))
          .hasSize(virtual ? 0 : 2)
          .allMatch(line -> line.endsWith(" 16.0"));
      unblock();
      assertThat(calls)
          .map(BlockedEntitiesTest::get)
          .allMatch(thread -> thread.startsWith(virtual ? "VirtualThread[" : "Thread["))
          .allMatch(thread -> thread.contains("actormesh-blocking-carts-"));
    }
  }

  @Test
  void drainInterruptsAHandlerThatOutlastsItsTimeout() {
    try (MeshCluster mesh = start("drain.patience = 1 s")) {
      var unused = block(mesh, 1, Wait.INTERRUPTIBLY);

      get(mesh.node(0).drain());

      assertThat(interrupted.getCount()).isZero();
    }
  }

  @Test
  void embeddedNodeTerminatesWithoutAnEntityThatIgnoresTheInterrupt() {
    try (MeshCluster mesh = start("drain.patience = 1 s")) {
      var unused = block(mesh, 1, Wait.UNINTERRUPTIBLY);

      get(mesh.node(0).drain());

      assertThat(mesh.node(0).system().getWhenTerminated()).isCompleted();
      assertThat(database.getQueueLength()).isOne();
    }
  }

  private MeshCluster start(String config) {
    return MeshCluster.builder()
        .nodes(1)
        .config("actormesh." + config)
        .each((node, index) -> node.host(CARTS, Placement.keyed("key"), key -> behavior()))
        .start();
  }

  private Behavior<Command> behavior() {
    return Behaviors.receive(Command.class)
        .onMessage(
            Query.class,
            query -> {
              waitForDatabase(query.mode());
              query.replyTo().tell(Thread.currentThread().toString());
              return Behaviors.same();
            })
        .build();
  }

  private void waitForDatabase(Wait mode) throws InterruptedException {
    if (mode == Wait.UNINTERRUPTIBLY) {
      database.acquireUninterruptibly();
    } else if (mode == Wait.INTERRUPTIBLY) {
      try {
        database.acquire();
      } catch (InterruptedException e) {
        interrupted.countDown();
        throw e;
      }
    }
  }

  private List<CompletionStage<String>> block(MeshCluster mesh, int entities, Wait mode) {
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() -> get(query(mesh, "first", Wait.NONE)) != null);
    List<CompletionStage<String>> calls = queries(mesh, entities, mode);
    await().atMost(TIMEOUT).until(() -> database.getQueueLength() == entities);
    return calls;
  }

  private static List<CompletionStage<String>> queries(MeshCluster mesh, int entities, Wait mode) {
    return IntStream.range(0, entities).mapToObj(i -> query(mesh, "secret-" + i, mode)).toList();
  }

  private static CompletionStage<String> query(MeshCluster mesh, String key, Wait mode) {
    return mesh.client(CARTS).ask(replyTo -> new Query(key, mode, replyTo));
  }

  private static void awaitAdmin(MeshCluster mesh, String path, String... texts) {
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(admin(mesh, path)).contains(texts));
  }

  private static String admin(MeshCluster mesh, String path) {
    URI uri = URI.create("http://127.0.0.1:" + mesh.node(0).adminPort() + path);
    return get(HTTP.sendAsync(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())).body();
  }

  private static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(TIMEOUT.toSeconds(), SECONDS).join();
  }
}
