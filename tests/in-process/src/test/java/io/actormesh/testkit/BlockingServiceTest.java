package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.Placement;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests services that block, on their own thread pool and on the shared pool. */
@Tag("extended")
class BlockingServiceTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  /** The database on which the handlers block until the test releases permits. */
  private static final Semaphore DATABASE = new Semaphore(0);

  private static MeshCluster mesh;

  sealed interface Command {}

  /** Replies with the name of the handler's thread, optionally after blocking. */
  record Query(String key, boolean block, ActorRef<String> replyTo) implements Command {}

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(
                """
                actormesh.dispatchers.service.fork-join-executor.parallelism-max = 2
                actormesh.services {
                  default.deadline = 60 s
                  # Other algorithms may pick an instance that is already blocked.
                  default.balance.algorithm = round-robin
                  stateless { execution = blocking, instances = 4 }
                  single.execution = blocking
                  keyed { execution = blocking, blocking-threads = 3 }
                  withdrawn.execution = blocking
                  shared.instances = 2
                }
                """)
            .each(
                (node, index) -> {
                  node.host(contract("stateless"), BlockingServiceTest::behavior);
                  node.host(contract("single"), Placement.single(), BlockingServiceTest::behavior);
                  node.host(contract("keyed"), Placement.keyed("key"), key -> behavior());
                  node.host(contract("shared"), BlockingServiceTest::behavior);
                  node.host(contract("other"), BlockingServiceTest::behavior);
                })
            .start();
  }

  @AfterEach
  void unblock() {
    DATABASE.release(DATABASE.getQueueLength());
  }

  @AfterAll
  static void stoppingTheNodeEndsTheThreads() {
    DATABASE.release(1000);
    mesh.close();
    await().atMost(TIMEOUT).until(() -> !hasThread("actormesh-blocking-stateless-"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"stateless", "single", "keyed"})
  void eachPlacementRunsOnItsOwnPool(String service) {
    assertThat(get(query(service, "k", false))).startsWith("actormesh-blocking-" + service + "-");
  }

  @Test
  void instancesBlockConcurrentlyWithoutDelayingOtherServices() {
    List<CompletionStage<String>> blocked = block("stateless", 4);

    assertThat(get(query("other", "k", false))).contains("dispatchers.service");
    assertThat(admin("/metrics").lines().filter(line -> line.contains("limit=\"blocking-threads")))
        .filteredOn(line -> line.contains("service=\"stateless\""))
        .satisfiesExactlyInAnyOrder(
            size -> assertThat(size).startsWith("mesh_instance_bound{").endsWith(" 16.0"),
            used -> assertThat(used).endsWith(" 4.0"));
    assertThat(admin("/mesh/v1/services/stateless")).contains("blocking-threads");
    release(blocked);
  }

  @Test
  void aFullPoolIsReportedAndRunsFurtherCallsLater() {
    List<CompletionStage<String>> blocked = block("keyed", 3);
    CompletionStage<String> waiting = query("keyed", "waiting", false);

    awaitCheck(
        "The blocking:keyed thread pool is starved",
        "actormesh.services.keyed.blocking-threads (currently 3)");
    assertThat(admin("/metrics"))
        .contains("mesh_node_threads_busy_seconds{threads=\"blocking:keyed");
    assertThat(waiting.toCompletableFuture()).isNotDone();
    get(query("other", "k", false));
    release(blocked);
    get(waiting);
  }

  @Test
  void blockedHandlersOnTheSharedPoolDoNotStarveOtherServices() {
    List<CompletionStage<String>> isolated = block("single", 1);
    List<CompletionStage<String>> blocked = block("shared", 2);

    assertThat(get(query("other", "k", false))).contains("dispatchers.service");
    assertThat(blocked).noneMatch(call -> call.toCompletableFuture().isDone());
    unblock();
    isolated.forEach(BlockingServiceTest::get);
    blocked.forEach(BlockingServiceTest::get);
  }

  @Test
  void withdrawalEndsTheThreadsAndTheServiceCanBeHostedAgain() {
    for (int round = 0; round < 2; round++) {
      get(mesh.node(0).host(contract("withdrawn"), BlockingServiceTest::behavior));
      assertThat(get(query("withdrawn", "k", false))).startsWith("actormesh-blocking-withdrawn-");
      await().atMost(TIMEOUT).until(() -> admin("/metrics").contains("blocking:withdrawn"));

      get(mesh.node(0).withdraw("withdrawn"));

      await().atMost(TIMEOUT).until(() -> !hasThread("actormesh-blocking-withdrawn-"));
      await().atMost(TIMEOUT).until(() -> !admin("/metrics").contains("blocking:withdrawn"));
    }
  }

  private static ServiceContract<Command> contract(String service) {
    return ServiceContract.of(service, Command.class);
  }

  private static Behavior<Command> behavior() {
    return Behaviors.receive(Command.class)
        .onMessage(
            Query.class,
            query -> {
              if (query.block()) {
                DATABASE.acquire();
              }
              query.replyTo().tell(Thread.currentThread().getName());
              return Behaviors.same();
            })
        .build();
  }

  private static CompletionStage<String> query(String service, String key, boolean block) {
    return mesh.client(contract(service)).ask(replyTo -> new Query(key, block, replyTo));
  }

  /** Starts calls one at a time, and waits until each of them blocks a thread. */
  private static List<CompletionStage<String>> block(String service, int calls) {
    return IntStream.range(0, calls).mapToObj(i -> blockOneThread(service, "key-" + i)).toList();
  }

  private static CompletionStage<String> blockOneThread(String service, String key) {
    int before = DATABASE.getQueueLength();
    CompletionStage<String> call = query(service, key, true);
    await().atMost(TIMEOUT).until(() -> DATABASE.getQueueLength() == before + 1);
    return call;
  }

  private static void release(List<CompletionStage<String>> blocked) {
    DATABASE.release(blocked.size());
    blocked.forEach(BlockingServiceTest::get);
  }

  private static void awaitCheck(String... texts) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(admin("/mesh/v1/check")).contains(texts));
  }

  private static String admin(String path) {
    URI uri = URI.create("http://127.0.0.1:" + mesh.node(0).adminPort() + path);
    return get(HTTP.sendAsync(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())).body();
  }

  private static boolean hasThread(String prefix) {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(thread -> thread.getName().startsWith(prefix));
  }

  private static <T> T get(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(TIMEOUT.toSeconds(), SECONDS).join();
  }
}
