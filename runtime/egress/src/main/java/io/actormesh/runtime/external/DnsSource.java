package io.actormesh.runtime.external;

import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.ExternalSettings;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** The instances in the A and AAAA records or in the SRV records of a name. */
final class DnsSource implements InstanceSource {

  /** A multiple of 1 to 8, so that up to 8 addresses share a record's weight without rounding. */
  private static final long WEIGHT_PARTS = 840;

  private final DnsLookup lookup;
  private final ExternalSettings settings;

  DnsSource(
      DnsLookup.Servers servers,
      ResolverSettings resolver,
      ExternalSettings settings,
      Ticker ticker) {
    this.lookup =
        new DnsLookup(
            servers, resolver, settings.lookup(), new SrvAddresses(servers)::resolve, ticker);
    this.settings = settings;
  }

  @Override
  public CompletionStage<List<ExternalInstance>> lookUp() {
    return lookup
        .targets()
        .thenApply(
            targets ->
                targets.stream()
                    .collect(
                        Collectors.groupingBy(DnsSource::tier, TreeMap::new, Collectors.toList()))
                    .values()
                    .stream()
                    .flatMap(tier -> instances(tier).stream())
                    .toList());
  }

  /** Ranks the records with weight 0 after the others of their priority, and before the next. */
  private static int tier(DnsTarget target) {
    return 2 * target.priority() + (target.weight() == 0 ? 1 : 0);
  }

  /** Converts the records of one tier. Equal weights become 1, the weight of other endpoints. */
  private List<ExternalInstance> instances(List<DnsTarget> tier) {
    long divisor =
        tier.stream()
            .map(target -> BigInteger.valueOf(addressWeight(target)))
            .reduce(BigInteger.ZERO, BigInteger::gcd)
            .longValue();
    long largest = tier.stream().mapToLong(DnsSource::addressWeight).max().orElse(0) / divisor;
    List<ExternalInstance> instances = new ArrayList<>();
    for (DnsTarget target : tier) {
      int weight = Weights.scale(addressWeight(target) / divisor, largest);
      String host = target.host().toLowerCase(Locale.ROOT);
      // The JVM may still resolve a host that the name servers do not know, as from /etc/hosts.
      for (String address : target.addresses().isEmpty() ? List.of(host) : target.addresses()) {
        instances.add(
            new ExternalInstance(
                new HostPort(address, target.port() == 0 ? settings.port() : target.port()),
                settings.secure() || target.resolvedSeparately() ? host : address,
                ExternalInstance.State.READY,
                "",
                "",
                tier(target),
                weight,
                Map.of()));
      }
    }
    return instances;
  }

  private static long addressWeight(DnsTarget target) {
    long weight = Math.max(1, target.weight()) * WEIGHT_PARTS;
    return Math.max(1, weight / Math.max(1, target.addresses().size()));
  }
}
