package io.actormesh.membership.kubernetes;

import static scala.jdk.javaapi.OptionConverters.toJava;
import static scala.jdk.javaapi.OptionConverters.toScala;

import io.actormesh.membership.MembershipException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.discovery.Lookup;
import org.apache.pekko.discovery.ServiceDiscovery;
import scala.concurrent.Future;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/**
 * Discovers nodes by listing the running pods that match a label selector. Pekko's Kubernetes
 * discovery does the same, but it reports a missing permission, an unavailable API server and a
 * wrong label only as an empty list or after a minute, and it reads the service account token only
 * once. Here, a lookup that finds no node fails with a {@link MembershipException} that states the
 * cause.
 */
public final class PodDiscovery extends ServiceDiscovery {

  private final KubernetesSettings settings;
  private final KubernetesApi api;

  /** Creates the discovery method. Pekko calls this constructor reflectively. */
  public PodDiscovery(ExtendedActorSystem system) {
    settings = KubernetesSettings.from(system.settings().config());
    api =
        new KubernetesApi(settings, system.dispatchers().lookup("pekko.actor.internal-dispatcher"));
  }

  @Override
  public Future<Resolved> lookup(Lookup lookup, FiniteDuration timeout) {
    String selector = settings.selector(lookup.serviceName());
    CompletableFuture<Resolved> resolved;
    try {
      String namespace = api.namespace();
      Duration limit = Duration.ofMillis(timeout.toMillis());
      resolved =
          api.pods(namespace, selector, limit)
              .thenCompose(pods -> withPodsOfMesh(pods, namespace, limit))
              .thenApply(pods -> resolved(lookup, selector, namespace, pods));
    } catch (MembershipException e) {
      resolved = CompletableFuture.failedFuture(e);
    }
    return FutureConverters.asScala(resolved);
  }

  /** Adds the pods of the other applications that share this pod's mesh. */
  private CompletableFuture<List<Pod>> withPodsOfMesh(
      List<Pod> selected, String namespace, Duration timeout) {
    String mesh = settings.ownPod(selected).map(Pod::mesh).orElse("");
    if (mesh.isEmpty()) {
      return CompletableFuture.completedFuture(selected);
    }
    return api.pods(namespace, Pod.MESH_LABEL + "=" + mesh, timeout)
        .thenApply(
            labeled ->
                Stream.concat(
                        labeled.stream(), selected.stream().filter(pod -> !pod.mesh().equals(mesh)))
                    .toList());
  }

  private Resolved resolved(Lookup lookup, String selector, String namespace, List<Pod> pods) {
    Optional<String> port = toJava(lookup.portName());
    Instant now = InstantSource.system().instant();
    List<ResolvedTarget> targets =
        pods.stream()
            .filter(pod -> pod.unusableReason(port, settings.container(), now).isEmpty())
            .flatMap(pod -> targets(pod, port))
            .toList();
    if (pods.isEmpty()) {
      throw KubernetesErrors.noMatchingPods(selector, namespace);
    }
    if (targets.isEmpty()) {
      throw KubernetesErrors.noUsablePods(
          selector,
          pods.stream()
              .map(
                  pod ->
                      pod.name()
                          + " "
                          + pod.unusableReason(port, settings.container(), now).orElse(""))
              .toList());
    }
    return new Resolved(lookup.serviceName(), CollectionConverters.asScala(targets).toList());
  }

  private static Stream<ResolvedTarget> targets(Pod pod, Optional<String> port) {
    InetAddress address = namedAddress(pod);
    return port.isEmpty()
        ? Stream.of(target(pod, Optional.empty(), address))
        : pod.ports(port.get()).stream()
            .map(number -> target(pod, Optional.of((Object) number), address));
  }

  private static ResolvedTarget target(Pod pod, Optional<Object> port, InetAddress address) {
    return new ResolvedTarget(pod.address(), toScala(port), toScala(Optional.of(address)));
  }

  /**
   * Returns the pod's IP address with the pod name as its host name, so that messages can name an
   * unresponsive pod.
   */
  private static InetAddress namedAddress(Pod pod) {
    try {
      // The address is an IP literal, so no DNS lookup takes place.
      return InetAddress.getByAddress(
          pod.name(), InetAddress.getByName(pod.address()).getAddress());
    } catch (UnknownHostException e) {
      throw new IllegalStateException(
          pod.name() + " has an invalid IP address: " + pod.address(), e);
    }
  }
}
