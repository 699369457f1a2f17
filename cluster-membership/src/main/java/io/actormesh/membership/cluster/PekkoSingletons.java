package io.actormesh.membership.cluster;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorSystem;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Finds the application's own cluster singletons and shard regions. An application can start a
 * classic singleton manager anywhere and under any name, and no public API lists the classes of
 * actors, so this class reads Pekko's internal actor cells.
 */
final class PekkoSingletons {

  /** The part of a name that marks an actor of the mesh, whose leased work needs no shutdown. */
  private static final String MESH = "actormesh-";

  /**
   * The limit per actor of the mesh, which keeps a million entities from slowing an overloaded
   * node.
   */
  private static final int MAX_CHILDREN = 10_000;

  private PekkoSingletons() {}

  /** Returns the path of one such actor. */
  static Optional<String> findAny(ActorSystem<?> system) {
    ExtendedActorSystem classic = (ExtendedActorSystem) system.classicSystem();
    Deque<ActorRef> pending =
        new ArrayDeque<>(List.of(classic.systemGuardian(), classic.guardian()));
    while (!pending.isEmpty()) {
      if (pending.remove() instanceof ActorRefWithCell actor) {
        String name = actor.path().name();
        if (isExclusive(actor.underlying().props(), name)) {
          String path = actor.path().toStringWithoutAddress();
          if (!path.startsWith("/system/") || !name.contains(MESH)) {
            return Optional.of(path);
          }
        }
        Iterator<ActorRef> children = CollectionConverters.asJava(actor.children().iterator());
        int limit =
            children.hasNext()
                    && actor.path().toStringWithoutAddress().startsWith("/system/" + MESH)
                ? MAX_CHILDREN
                : Integer.MAX_VALUE;
        for (int count = 0; count < limit && children.hasNext(); count++) {
          pending.add(children.next());
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isExclusive(Props props, String name) {
    Class<?> type = props.actorClass();
    return switch (type == null ? "" : type.getName()) {
      case "org.apache.pekko.cluster.singleton.ClusterSingletonManager" -> true;
      case "org.apache.pekko.cluster.sharding.ShardRegion" -> !name.endsWith("Proxy");
      default -> false;
    };
  }
}
