package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.Placement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a blocked handler holds up only its own actor, with the default thread pool. */
@Tag("extended")
class BlockedHandlersTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Semaphore DATABASE = new Semaphore(0);
  private static final AtomicInteger ACTORS = new AtomicInteger();

  private static MeshCluster mesh;

  private final List<CompletableFuture<Integer>> blocked = new ArrayList<>();

  sealed interface Command {}

  /** Replies with the number of the actor, optionally after blocking. */
  record Query(String key, boolean block, ActorRef<Integer> replyTo) implements Command {}

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .each(
                (node, index) -> {
                  node.host(contract("stateless"), BlockedHandlersTest::behavior);
                  node.host(contract("single"), Placement.single(), BlockedHandlersTest::behavior);
                  node.host(contract("keyed"), Placement.keyed("key"), key -> behavior());
                })
            .start();
  }

  @AfterEach
  void unblock() {
    DATABASE.release(blocked.size());
    blocked.forEach(BlockedHandlersTest::get);
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  @Test
  void blockedEntitiesDelayNeitherOtherKeysNorOtherServices() {
    for (int i = 0; i < 100; i++) {
      blocked.add(query("keyed", "slow-" + i, true));
    }
    awaitBlocked();

    for (String service : List.of("keyed", "stateless", "single")) {
      assertThat(get(query(service, "healthy", false))).isPositive();
    }
  }

  @Test
  void callsWaitForABlockedActorOfAnyPlacement() {
    List<String> services = List.of("stateless", "single", "keyed");
    List<Integer> actors = services.stream().map(this::warmUpAndBlock).toList();
    List<CompletableFuture<Integer>> waiting =
        services.stream().map(service -> query(service, "k", false)).toList();

    await()
        .during(Duration.ofSeconds(1))
        .until(() -> waiting.stream().noneMatch(CompletableFuture::isDone));

    DATABASE.release(blocked.size());
    blocked.clear();
    assertThat(waiting.stream().map(BlockedHandlersTest::get).toList()).isEqualTo(actors);
  }

  /** Returns the number of the service's actor, which is then blocked. */
  private int warmUpAndBlock(String service) {
    int actor = 0;
    for (int i = 0; i < 40; i++) {
      actor = get(query(service, "k", false));
    }
    blocked.add(query(service, "k", true));
    awaitBlocked();
    return actor;
  }

  private void awaitBlocked() {
    await().atMost(TIMEOUT).until(() -> DATABASE.getQueueLength() == blocked.size());
  }

  private static ServiceContract<Command> contract(String service) {
    return ServiceContract.of(service, Command.class);
  }

  private static Behavior<Command> behavior() {
    int actor = ACTORS.incrementAndGet();
    return Behaviors.receive(Command.class)
        .onMessage(
            Query.class,
            query -> {
              if (query.block()) {
                DATABASE.acquire();
              }
              query.replyTo().tell(actor);
              return Behaviors.same();
            })
        .build();
  }

  private static CompletableFuture<Integer> query(String service, String key, boolean block) {
    return mesh.client(contract(service)).ask(replyTo -> new Query(key, block, replyTo));
  }

  private static int get(CompletableFuture<Integer> reply) {
    return reply.orTimeout(TIMEOUT.toSeconds(), SECONDS).join();
  }
}
