package io.actormesh.runtime.node.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.durable.partition.KeyedServices;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.process.StartedParts;
import io.actormesh.runtime.time.Timers;
import io.actormesh.runtime.warmup.EchoService;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorNotFound;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class KeyedFeatureTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @Test
  void nodeReplicatesTheAllocationBeforeItJoins() throws Exception {
    NodePlan plan =
        NodeBuilder.of(
                MeshNode.builder()
                    .environment(Map.of("MESH_PORT", "0", "MESH_ADMIN_PORT", "0"))
                    .host(
                        EchoService.CONTRACT, Placement.keyed("name"), key -> EchoService.create()))
            .plan();
    String replicator =
        "/system/sharding/" + KeyedServices.role(EchoService.CONTRACT.name()) + "Replicator";
    StartedParts started = new StartedParts(Timers.system(), part -> {});
    try {
      ActorSystem system = new NodeAssembly(plan, started).parts().system().classicSystem();

      assertThat(system.actorSelection(replicator).resolveOne(TIMEOUT)).succeedsWithin(TIMEOUT);
      assertThat(system.actorSelection(replicator + "Coordinator").resolveOne(TIMEOUT))
          .failsWithin(TIMEOUT)
          .withThrowableThat()
          .withCauseInstanceOf(ActorNotFound.class);
    } finally {
      started.stop().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }
  }
}
