package io.actormesh.runtime.tap;

import java.util.Map;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Source;

/** Opens taps on the calls of all nodes. */
public final class MeshTaps {

  /**
   * The maximum number of batches buffered for a slow subscriber. Further batches are discarded,
   * and their calls are counted as dropped.
   */
  private static final int MAX_BUFFERED_BATCHES = 64;

  private MeshTaps() {}

  /**
   * Starts this node's tap actor. Must be called once per actor system, on every node.
   *
   * @param node this node's name
   * @param tap the source of this node's completed calls
   * @param nodes supplies the names of all reachable nodes, including this one, keyed by address
   * @param dispatcher the dispatcher on which the actor runs
   * @return a feed of the calls of all nodes
   */
  public static LiveCallFeed start(
      ActorSystem<?> system,
      String node,
      CallTap tap,
      Supplier<Map<String, String>> nodes,
      DispatcherSelector dispatcher) {
    Behavior<TapCoordinator.Command> behavior =
        Behaviors.supervise(
                TapCoordinator.create(new TapCoordinator.Dependencies(node, tap, nodes)))
            .onFailure(SupervisorStrategy.resume());
    ActorRef<TapCoordinator.Command> coordinator =
        system.systemActorOf(behavior, TapCoordinator.NAME, dispatcher);
    return (filter, targetNode) ->
        Source.<TapBatch>queue(MAX_BUFFERED_BATCHES)
            .mapMaterializedValue(
                queue -> {
                  coordinator.tell(new TapCoordinator.Subscribe(filter, targetNode, queue));
                  return NotUsed.getInstance();
                });
  }
}
