package io.actormesh.membership.consul;

import static scala.jdk.javaapi.OptionConverters.toScala;

import io.actormesh.membership.consul.ConsulException.Kind;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.discovery.Lookup;
import org.apache.pekko.discovery.ServiceDiscovery;
import org.apache.pekko.discovery.ServiceDiscovery.ResolvedTarget;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/**
 * Discovers nodes through Consul, as configured in {@code actormesh.consul}. While Consul is
 * unavailable, lookups return the last successful result. A lookup fails if the ACL token does not
 * permit it.
 */
public final class ConsulDiscovery extends ServiceDiscovery {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ConsulDiscovery.class);

  private final ConsulClient client;
  private final Map<String, List<ConsulEntry>> lastSuccessfulResults = new ConcurrentHashMap<>();
  private volatile boolean unavailable;

  /** Creates the discovery method. Pekko calls this constructor reflectively. */
  public ConsulDiscovery(ExtendedActorSystem system) {
    ConsulSettings settings = ConsulSetup.settingsOf(system);
    client =
        new ConsulClient(settings, system.dispatchers().lookup("pekko.actor.internal-dispatcher"));
  }

  @Override
  public Future<Resolved> lookup(Lookup lookup, FiniteDuration timeout) {
    String service = lookup.serviceName();
    CompletionStage<Resolved> resolved =
        Timers.system()
            .orTimeout(
                client.passingInstances(service).toCompletableFuture(),
                Duration.ofMillis(timeout.toMillis()))
            .handle((entries, failure) -> resultOrFallback(service, entries, failure))
            .thenApply(entries -> new Resolved(service, targets(entries)));
    return FutureConverters.asScala(resolved);
  }

  private List<ConsulEntry> resultOrFallback(
      String service, @Nullable List<ConsulEntry> entries, @Nullable Throwable failure) {
    if (entries != null) {
      lastSuccessfulResults.put(service, entries);
      markAvailable();
      return entries;
    }
    ConsulException problem = ConsulErrors.of(client.address(), failure);
    List<ConsulEntry> cached = lastSuccessfulResults.get(service);
    if (problem.kind() != Kind.UNAVAILABLE || cached == null) {
      throw problem;
    }
    if (!unavailable) {
      unavailable = true;
      List<String> addresses =
          cached.stream().map(entry -> entry.address() + ":" + entry.port()).toList();
      LOG.warn(
          "{}. Using the last known instances of '{}': {}", problem.problem(), service, addresses);
    }
    return cached;
  }

  private void markAvailable() {
    if (unavailable) {
      unavailable = false;
      LOG.info("Consul is available again");
    }
  }

  private static Seq<ResolvedTarget> targets(List<ConsulEntry> entries) {
    return CollectionConverters.asScala(entries.stream().map(ConsulDiscovery::target).toList())
        .toList();
  }

  private static ResolvedTarget target(ConsulEntry entry) {
    return new ResolvedTarget(
        entry.address(), toScala(Optional.of((Object) entry.port())), toScala(Optional.empty()));
  }
}
