package io.actormesh.runtime.durable.partition;

import java.time.Duration;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Restarts Pekko's shard coordinator if it runs on this node. After a node is removed, a running
 * coordinator waits for {@code pekko.cluster.down-removal-margin} before it reallocates that node's
 * shards. A restarted coordinator reallocates them immediately. Pekko has no separate setting for
 * this margin.
 *
 * <p>The coordinator's actor path is internal to Pekko. {@code KeyedFailoverTest} fails if the path
 * changes.
 */
final class ShardCoordinatorRestart {

  private static final Duration RESOLVE_TIMEOUT = Duration.ofSeconds(1);

  private final ActorSelection coordinator;

  ShardCoordinatorRestart(ActorSystem<?> system, String typeName) {
    String guardian = system.settings().config().getString("pekko.cluster.sharding.guardian-name");
    this.coordinator =
        system
            .classicSystem()
            .actorSelection(
                "/system/" + guardian + "/" + typeName + "Coordinator/singleton/coordinator");
  }

  void run() {
    var unused =
        coordinator
            .resolveOne(RESOLVE_TIMEOUT)
            .thenAccept(ref -> ref.tell(PoisonPill.getInstance(), ActorRef.noSender()));
  }
}
