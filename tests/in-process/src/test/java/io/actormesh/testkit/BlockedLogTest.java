package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.CapturedLogs;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a node which is cut off stops its actors although every log statement blocks. */
@MeshTest(nodes = 3)
@Tag("full")
class BlockedLogTest {

  sealed interface Command {}

  record Locate(String id, ActorRef<Integer> replyTo) implements Command {}

  private record Running(int node, String name) {}

  private static final ServiceContract<Command> SINGLE =
      ServiceContract.of("single", Command.class);
  private static final ServiceContract<Command> KEYED = ServiceContract.of("keyed", Command.class);
  private static final Set<Running> RUNNING = ConcurrentHashMap.newKeySet();

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    node.host(SINGLE, Placement.single(), () -> actor(new Running(index, "single")))
        .host(KEYED, Placement.keyed("id"), id -> actor(new Running(index, id)));
  }

  private static Behavior<Command> actor(Running self) {
    RUNNING.add(self);
    return Behaviors.receive(Command.class)
        .onMessage(
            Locate.class,
            locate -> {
              locate.replyTo().tell(self.node());
              return Behaviors.same();
            })
        .onSignal(
            PostStop.class,
            stop -> {
              RUNNING.remove(self);
              return Behaviors.same();
            })
        .build();
  }

  @Test
  void isolatedNodeStopsItsSingletonAndEntitiesAndTerminates(MeshCluster mesh) throws Exception {
    mesh.awaitVisible("single", 1);
    int owner = locate(mesh.client(SINGLE), "");
    await().atMost(30, SECONDS).until(() -> startEntities(mesh, owner));
    MeshNode isolated = mesh.node(owner);

    try (CapturedLogs output = CapturedLogs.root().blocking().start()) {
      mesh.network().isolate(isolated);

      await().atMost(30, SECONDS).untilAsserted(() -> assertThat(runningOn(owner)).isEmpty());
      await().atMost(30, SECONDS).until(() -> RUNNING.stream().anyMatch(BlockedLogTest::isSingle));
      mesh.network().heal();
      assertThat(isolated.whenTerminated()).succeedsWithin(40, SECONDS);
      assertThat(output.events()).isNotEmpty();
    }
  }

  /** Calls 20 keys, and returns whether the given node runs any of them. */
  private static boolean startEntities(MeshCluster mesh, int node) throws Exception {
    boolean found = false;
    for (int key = 0; key < 20; key++) {
      found |= locate(mesh.client(KEYED), "key-" + key) == node;
    }
    return found;
  }

  private static int locate(ServiceClient<Command> client, String id) throws Exception {
    return client
        .<Integer>ask(replyTo -> new Locate(id, replyTo))
        .toCompletableFuture()
        .get(25, SECONDS);
  }

  private static boolean isSingle(Running actor) {
    return actor.name().equals("single");
  }

  private static List<Running> runningOn(int node) {
    return RUNNING.stream().filter(actor -> actor.node() == node).toList();
  }
}
