package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;
import static org.junit.jupiter.api.parallel.ExecutionMode.SAME_THREAD;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.test.CapturedLogs;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;

/**
 * Tests functions that never return. The two tests that log interrupts run one after the other,
 * because one of them asserts on the log.
 */
@Tag("full")
@Execution(CONCURRENT)
class StuckFunctionsTest {

  sealed interface Command {}

  record Block(boolean interruptibly, ActorRef<String> replyTo) implements Command {}

  record Work() implements Command {}

  record IsInterrupted(ActorRef<Boolean> replyTo) implements Command {}

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final ServiceContract<Command> JOBS = ServiceContract.of("jobs", Command.class);

  private final Semaphore database = new Semaphore(0);
  private final AtomicInteger interrupts = new AtomicInteger();

  @Test
  @Execution(SAME_THREAD)
  void overdueFunctionsAreInterruptedAndReportedButOneWayWorkContinues() {
    try (MeshCluster mesh = start("node.interrupt-functions-after = 1 s");
        CapturedLogs logs = CapturedLogs.root().start()) {
      get(mesh.client(JOBS).tell(new Work()));
      await().atMost(TIMEOUT).until(database::hasQueuedThreads);
      block(mesh, 200, true);

      await().atMost(TIMEOUT).until(() -> interrupts.get() == 199);
      logs.awaitMessage("Interrupting a function", "operation block", "StuckFunctionsTest");
      assertThat(admin(mesh, "/metrics").body())
          .contains("mesh_functions_interrupted_total{operation=\"block\",service=\"jobs\"} 199");
      awaitServing(mesh);
      assertThat(database.getQueueLength()).isOne();
      database.release(1000);
    }
  }

  @Test
  void stuckFunctionsAreReplacedButNotInterruptedIfInterruptsAreOff() {
    try (MeshCluster mesh = start("node.interrupt-functions-after = never")) {
      block(mesh, 200, true);

      awaitServing(mesh);
      block(mesh, 350, true);

      assertThat(interrupts).hasValue(0);
      database.release(1000);
    }
  }

  @Test
  void oneWayFunctionsThatOutlastTheDeadlineKeepCountingTowardTheLimit() {
    try (MeshCluster mesh = start("")) {
      for (int i = 0; i < 200; i++) {
        get(mesh.client(JOBS).tell(new Work()));
      }
      await().atMost(TIMEOUT).until(() -> database.getQueueLength() == 200);

      await()
          .atMost(TIMEOUT)
          .untilAsserted(
              () ->
                  assertThatThrownBy(() -> get(mesh.client(JOBS).<Boolean>ask(IsInterrupted::new)))
                      .hasMessageContaining("is stuck"));
      database.release(1000);
      awaitServing(mesh);
    }
  }

  @Test
  @Execution(SAME_THREAD)
  void livenessFailsWhileFunctionsThatIgnoreTheirInterruptHoldAllThreads() {
    try (MeshCluster mesh =
        start(
            "node.interrupt-functions-after = 1 s, services.jobs.throttle.instance-in-flight = 2")) {
      block(mesh, 2, false);

      await().atMost(TIMEOUT).until(() -> admin(mesh, "/health/live").statusCode() == 503);
      assertThat(admin(mesh, "/health/live").body()).contains("jobs", "ignored their interrupt");

      database.release(1000);
      await().atMost(TIMEOUT).until(() -> admin(mesh, "/health/live").statusCode() == 200);
      awaitServing(mesh);
    }
  }

  private MeshCluster start(String config) {
    return MeshCluster.builder()
        .nodes(1)
        .config(
            "actormesh { services.jobs { deadline = 3 s, throttle.shadow = on }, " + config + " }")
        .each((node, index) -> node.hostWith(JOBS, this::functions))
        .start();
  }

  private Behavior<Command> functions(ServiceClients clients) {
    return clients
        .handlers(JOBS)
        .on(Block.class, Block::replyTo, (block, bound) -> query(block.interruptibly()))
        .onOneWay(Work.class, (work, bound) -> query(true))
        .on(
            IsInterrupted.class,
            IsInterrupted::replyTo,
            (request, bound) -> Thread.currentThread().isInterrupted())
        .build();
  }

  private String query(boolean interruptibly) {
    try {
      if (interruptibly) {
        database.acquire();
      } else {
        database.acquireUninterruptibly();
      }
    } catch (InterruptedException e) {
      interrupts.incrementAndGet();
      Thread.currentThread().interrupt();
    }
    return "done";
  }

  /** Makes calls until the given number of functions wait. */
  private void block(MeshCluster mesh, int waiting, boolean interruptibly) {
    for (int i = database.getQueueLength(); i < waiting; i++) {
      var unused = mesh.client(JOBS).ask(Block::new, interruptibly);
    }
    await().atMost(TIMEOUT).until(() -> database.getQueueLength() == waiting);
  }

  private static void awaitServing(MeshCluster mesh) {
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .until(() -> get(mesh.client(JOBS).<Boolean>ask(IsInterrupted::new)) != null);
    assertThat(get(mesh.client(JOBS).<Boolean>ask(IsInterrupted::new))).isFalse();
  }

  private static HttpResponse<String> admin(MeshCluster mesh, String path) {
    URI uri = URI.create("http://127.0.0.1:" + mesh.node(0).adminPort() + path);
    return get(HTTP.sendAsync(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()));
  }

  private static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(TIMEOUT.toSeconds(), SECONDS).join();
  }
}
