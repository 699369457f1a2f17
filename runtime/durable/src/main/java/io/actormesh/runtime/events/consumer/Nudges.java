package io.actormesh.runtime.events.consumer;

import io.actormesh.membership.Registry;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.membership.registry.PeerActors;
import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.events.delivery.Nudge;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;

/** Sends each lane and key of a {@link Nudge} to the node that holds its partition. Thread-safe. */
final class Nudges {
  private static final String ACTOR = "actormesh-consumer-nudges";

  private record Holder(String address, HeldPartitions partitions) {
    List<String> select(List<String> names) {
      return names.stream()
          .filter(
              name ->
                  partitions.held().get(HeldPartitions.partitionOf(name, partitions.partitions())))
          .toList();
    }
  }

  private record Holders(long version, List<Holder> all) {}

  private final Registry registry;
  private final PeerActors<Nudge> peers;
  private final Map<String, Holders> holders = new ConcurrentHashMap<>();

  /**
   * Starts this node's actor.
   *
   * @param receiver handles the nudges for this node, and must not block
   */
  Nudges(ActorSystem<?> system, Registry registry, Consumer<Nudge> receiver) {
    this.registry = registry;
    this.peers = PeerActors.serve(system, ACTOR, receiver);
  }

  /** Sends a nudge for a consumer of the given service. */
  void send(String service, Nudge nudge) {
    for (Holder holder : holdersOf(service)) {
      List<String> lanes = holder.select(nudge.lanes());
      List<String> keys = holder.select(nudge.keys());
      if (!lanes.isEmpty() || !keys.isEmpty()) {
        peers.at(holder.address()).tell(new Nudge(nudge.consumer(), lanes, keys));
      }
    }
  }

  private List<Holder> holdersOf(String service) {
    RegistrySnapshot snapshot = registry.snapshot();
    Holders cached = holders.get(service);
    if (cached != null && cached.version() == snapshot.version()) {
      return cached.all();
    }
    List<Holder> all = new ArrayList<>();
    for (ServiceInstance host : snapshot.instances(service)) {
      if (ConsumerHosts.supportsLanes(host)) {
        HeldPartitions.parse(host.instance().labels().getOrDefault(HeldPartitions.LABEL, ""))
            .ifPresent(held -> all.add(new Holder(host.nodeId().address(), held)));
      }
    }
    holders.put(service, new Holders(snapshot.version(), all));
    return all;
  }
}
