package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.singleton.ClusterSingletonManager;
import org.apache.pekko.cluster.singleton.ClusterSingletonManagerSettings;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the nodes that must not outlast a partition. */
@Tag("full")
@Execution(CONCURRENT)
class ExitWithoutMajorityTest {

  /** The time for an exit, which CPU starvation can postpone by up to two minutes. */
  private static final Duration TIMEOUT = Duration.ofSeconds(150);

  @Test
  void onlyNodesWithPekkoSingletonsOrShardsExit() {
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(4)
            .each((node, index) -> node.host(Greeter.CONTRACT, Placement.single(), Greeter::create))
            .start()) {
      List<MeshNode> nodes = mesh.nodes();
      var unusedSingleton =
          ClusterSingleton.get(nodes.get(1).system())
              .init(SingletonActor.of(Behaviors.<String>empty(), "clock"));
      var unusedRegion =
          ClusterSharding.get(nodes.get(2).system())
              .init(
                  Entity.of(
                      EntityTypeKey.create(String.class, "carts"), context -> Behaviors.empty()));
      startNestedClassicSingleton(nodes.get(3).system());

      nodes.forEach(mesh.network()::isolate);

      assertThat(nodes.subList(1, 4))
          .allSatisfy(node -> assertThat(node.whenTerminated()).succeedsWithin(TIMEOUT));
      await().during(Duration.ofSeconds(3)).until(() -> mesh.nodes().equals(nodes.subList(0, 1)));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"without-majority = exit", "split-brain.strategy = keep-majority"})
  void settingMakesAnIsolatedNodeExit(String setting) {
    try (MeshCluster mesh =
        MeshCluster.builder().nodes(3).config("actormesh.cluster." + setting).start()) {
      MeshNode isolated = mesh.node(2);

      mesh.network().isolate(isolated);

      assertThat(isolated.whenTerminated()).succeedsWithin(TIMEOUT);
    }
  }

  private static void startNestedClassicSingleton(ActorSystem<?> system) {
    var settings =
        ClusterSingletonManagerSettings.create(system.classicSystem()).withSingletonName("leader");
    var manager =
        ClusterSingletonManager.props(Adapter.props(Behaviors::<String>empty), "stop", settings);
    Behavior<String> parent =
        Behaviors.setup(
            context -> {
              var unused = Adapter.actorOf(context, manager, "election");
              return Behaviors.empty();
            });
    var unused = system.systemActorOf(parent, "jobs", Props.empty());
  }
}
