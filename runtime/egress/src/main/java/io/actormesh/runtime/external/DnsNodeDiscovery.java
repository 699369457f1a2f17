package io.actormesh.runtime.external;

import static scala.jdk.javaapi.OptionConverters.toScala;

import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.runtime.time.Timers;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.discovery.Lookup;
import org.apache.pekko.discovery.ServiceDiscovery;
import org.jetbrains.annotations.ApiStatus;
import scala.concurrent.Future;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/**
 * Discovers nodes through DNS. Its results have the form of Pekko's DNS discovery, which takes an
 * error or a referral for an empty answer and then skips the other name servers. SRV priorities and
 * weights are ignored, because every node must be contacted.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class DnsNodeDiscovery extends ServiceDiscovery {

  /** The name of this discovery method. */
  public static final String METHOD = "actormesh-dns";

  private final Map<Lookup, DnsLookup> lookups = new ConcurrentHashMap<>();
  private final ResolverSettings resolver;
  private final NameServers servers;

  /** Creates the discovery method. Pekko calls this constructor reflectively. */
  public DnsNodeDiscovery(ExtendedActorSystem system) {
    resolver = ResolverSettings.of(system.settings().config().getConfig("pekko.io.dns.async-dns"));
    LinkLoops loops = LinkLoops.start(system.name() + "-dns", 1);
    Runnable stop =
        () -> {
          var unused = loops.shutdown(Duration.ZERO);
        };
    system.registerOnTermination(stop);
    servers = new NameServers(resolver, loops);
  }

  @Override
  public Future<Resolved> lookup(Lookup requested, FiniteDuration timeout) {
    // As in Pekko, an SRV query needs both a port name and a protocol.
    Lookup lookup =
        requested.getProtocol().isPresent() ? requested : Lookup.create(requested.serviceName());
    Timers timers = Timers.system();
    DnsLookup records =
        lookups.computeIfAbsent(
            lookup,
            key ->
                new DnsLookup(servers, resolver, key, CompletableFuture::completedFuture, timers));
    return FutureConverters.asScala(
        timers
            .orTimeout(records.targets(), Duration.ofMillis(timeout.toMillis()))
            .thenApply(found -> resolved(lookup, found)));
  }

  private static Resolved resolved(Lookup lookup, List<DnsTarget> found) {
    List<ResolvedTarget> targets =
        found.stream()
            .flatMap(each -> lookup.getPortName().isPresent() ? services(each) : hosts(each))
            .toList();
    return new Resolved(lookup.serviceName(), CollectionConverters.asScala(targets).toList());
  }

  private static Stream<ResolvedTarget> hosts(DnsTarget record) {
    return addresses(record)
        .map(each -> target(each.getHostAddress(), Optional.empty(), Optional.of(each)));
  }

  private static Stream<ResolvedTarget> services(DnsTarget record) {
    Optional<Object> port = Optional.of(record.port());
    return record.addresses().isEmpty()
        ? Stream.of(target(record.host(), port, Optional.empty()))
        : addresses(record).map(each -> target(record.host(), port, Optional.of(each)));
  }

  private static Stream<InetAddress> addresses(DnsTarget record) {
    return record.addresses().stream().map(NetUtil::createInetAddressFromIpAddressString);
  }

  private static ResolvedTarget target(
      String host, Optional<Object> port, Optional<InetAddress> address) {
    return new ResolvedTarget(host, toScala(port), toScala(address));
  }
}
