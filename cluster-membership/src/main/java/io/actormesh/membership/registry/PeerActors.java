package io.actormesh.membership.registry;

import java.util.function.Consumer;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * Locates a system actor that has the same name on every node. This class is thread-safe.
 *
 * @param <T> the message type, which needs a serializer, as a {@link ControlMessage} has
 */
public final class PeerActors<T> {

  private final org.apache.pekko.actor.ActorSystem system;
  private final String prefix;
  private final String path;

  /** Creates a locator for the actors started with {@code system.systemActorOf(…, name, …)}. */
  public PeerActors(ActorSystem<?> system, String name) {
    Address self = Cluster.get(system).selfMember().address();
    this.system = Adapter.toClassic(system);
    this.prefix = self.protocol() + "://" + self.system() + "@";
    this.path = "/system/" + name;
  }

  /**
   * Returns a handle to the actor on the given node, which may be the local node. The actor does
   * not need to exist.
   *
   * @param address the node's cluster address, as {@code host:port}
   */
  public PeerActor<T> at(String address) {
    return new PeerActor<>(system.actorSelection(prefix + address + path));
  }

  /**
   * Starts this node's actor, and returns a locator for it and its peers. The actor runs on Pekko's
   * internal dispatcher, so that it responds even if all application threads are busy.
   *
   * @param handler handles one message at a time, and must not block
   */
  public static <T> PeerActors<T> serve(ActorSystem<?> system, String name, Consumer<T> handler) {
    Behavior<T> behavior =
        Behaviors.receiveMessage(
            message -> {
              handler.accept(message);
              return Behaviors.same();
            });
    var dispatcher = DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher");
    var unused = system.systemActorOf(behavior, name, dispatcher);
    return new PeerActors<>(system, name);
  }
}
