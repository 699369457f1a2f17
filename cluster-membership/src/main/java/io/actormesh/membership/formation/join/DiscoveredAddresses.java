package io.actormesh.membership.formation.join;

import io.actormesh.membership.formation.settings.DiscoveredNodes;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.logging.Untraced;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.discovery.Discovery;
import org.apache.pekko.discovery.Lookup;
import org.apache.pekko.discovery.ServiceDiscovery;

/** Looks up the contact points of other nodes. */
final class DiscoveredAddresses implements Supplier<CompletionStage<List<HostPort>>> {

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final ServiceDiscovery discovery;
  private final Lookup lookup;
  private final int fallbackPort;
  private volatile Map<HostPort, String> names = Map.of();

  DiscoveredAddresses(ActorSystem<?> system, DiscoveredNodes nodes) {
    discovery = Discovery.get(system).loadServiceDiscovery(nodes.method());
    lookup = lookup(nodes);
    fallbackPort = nodes.fallbackPort();
  }

  @Override
  public CompletionStage<List<HostPort>> get() {
    return Untraced.call(() -> discovery.lookup(lookup, TIMEOUT)).thenApply(this::addresses);
  }

  private static Lookup lookup(DiscoveredNodes nodes) {
    Lookup byName = Lookup.create(nodes.name());
    Lookup byPort = nodes.portName().map(byName::withPortName).orElse(byName);
    return nodes.protocol().map(byPort::withProtocol).orElse(byPort);
  }

  /**
   * Formats a contact point for operators, including its host or pod name if discovery returned a
   * name.
   */
  String displayName(HostPort contact) {
    String name = names.getOrDefault(contact, "");
    return name.isEmpty() ? contact.toString() : name + " (" + contact + ")";
  }

  private List<HostPort> addresses(ServiceDiscovery.Resolved resolved) {
    names =
        resolved.getAddresses().stream()
            .collect(
                Collectors.toMap(
                    target -> new HostPort(target.host(), portOf(target)),
                    DiscoveredAddresses::nameOf,
                    (first, duplicate) -> first));
    return resolved.getAddresses().stream()
        .map(target -> new HostPort(target.host(), portOf(target)))
        .distinct()
        .sorted(Comparator.comparing(HostPort::toString))
        .toList();
  }

  /** Returns the host name stored in the target's address, without a reverse DNS lookup. */
  private static String nameOf(ServiceDiscovery.ResolvedTarget target) {
    return target.getAddress().map(InetAddress::toString).orElse("/").split("/", 2)[0];
  }

  private int portOf(ServiceDiscovery.ResolvedTarget target) {
    return target.getPort().map(Integer.class::cast).orElse(fallbackPort);
  }
}
