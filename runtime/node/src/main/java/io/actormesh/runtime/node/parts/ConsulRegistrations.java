package io.actormesh.runtime.node.parts;

import io.actormesh.membership.consul.CheckState;
import io.actormesh.membership.consul.ConsulClient;
import io.actormesh.membership.consul.ConsulEntry;
import io.actormesh.membership.consul.ConsulRegistration;
import io.actormesh.membership.consul.ConsulSettings;
import io.actormesh.membership.formation.settings.DiscoveredNodes;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.time.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContextExecutor;

/** The Consul registrations of this node and its exposed services. */
public final class ConsulRegistrations {

  private static final CheckState RUNNING = new CheckState(true, "The node is running.");

  private final NodeParts node;
  private final ExecutionContextExecutor executor;
  private final ConsulSettings settings;
  private final List<ConsulRegistration> entries = new CopyOnWriteArrayList<>();
  private final List<ConsulRegistration> published = new CopyOnWriteArrayList<>();
  private final @Nullable ConsulClient client;

  public ConsulRegistrations(NodeParts node) {
    this.node = node;
    // Use Pekko's internal dispatcher, so that the TTL check is still updated when all application
    // threads are busy. Otherwise, Consul would mark the node as failed.
    this.executor =
        node.system()
            .dispatchers()
            .lookup(DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher"));
    this.settings = node.settings().consul();
    this.client =
        usesConsulDiscovery() || settings.publish() ? new ConsulClient(settings, executor) : null;
  }

  /**
   * Returns warnings about failed Consul registrations and about the TLS certificates of the Consul
   * client.
   */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>(client == null ? List.of() : client.warnings());
    entries.stream()
        .flatMap(entry -> entry.problem().stream())
        .findFirst()
        .ifPresent(
            problem ->
                warnings.add(
                    "Failed to update this node's Consul registration, so new nodes and external"
                        + " callers may not discover it: "
                        + problem));
    return warnings;
  }

  /**
   * Registers the node's contact point, so that other nodes can discover it and join the cluster.
   */
  public void announce(HostPort contact) {
    if (client != null
        && usesConsulDiscovery()
        && node.formation().method() instanceof DiscoveredNodes nodes) {
      ConsulEntry entry =
          new ConsulEntry(
              nodes.name() + "@" + node.settings().cluster().name() + ":" + node.name(),
              nodes.name(),
              contact.host(),
              contact.port(),
              List.of(),
              Map.of("mesh", node.settings().cluster().name(), "node", node.name()));
      var unused =
          register(client, entry, () -> CompletableFuture.completedFuture(RUNNING)).refresh();
    }
  }

  /**
   * Registers the exposed services so that callers outside the mesh can discover them. Does nothing
   * unless {@code actormesh.consul.publish} is enabled and the node has an ingress.
   *
   * @param ingress the ingress port, or empty if the node has no ingress
   * @param notReadyReasons supplies the reasons why the node is not ready, or an empty list if it
   *     is ready
   */
  public void publish(
      OptionalInt ingress, Supplier<CompletionStage<List<String>>> notReadyReasons) {
    if (client == null || !settings.publish() || ingress.isEmpty()) {
      return;
    }
    ServicePublication publication = new ServicePublication(node, settings.tags(), notReadyReasons);
    for (ExposedService<?> exposed : node.plan().exposed()) {
      String service = exposed.contract().name();
      ConsulEntry entry = publication.entry(service, ingress.getAsInt());
      ConsulRegistration registration = register(client, entry, () -> publication.state(service));
      published.add(registration);
      var unused = registration.refresh();
    }
  }

  /**
   * Puts this node's published services into Consul maintenance mode, so that external clients stop
   * discovering them. The node continues to serve incoming calls.
   */
  public CompletionStage<Void> drain() {
    return applyToAll(published, entry -> entry.enableMaintenance("The node is draining."));
  }

  /** Removes all of this node's registrations from Consul. */
  public CompletionStage<Void> deregisterAll() {
    return applyToAll(entries, ConsulRegistration::deregister);
  }

  private ConsulRegistration register(
      ConsulClient consul, ConsulEntry entry, Supplier<CompletionStage<CheckState>> state) {
    ConsulRegistration registration =
        ConsulRegistration.start(
            consul, entry, state, settings.checkTtl(), node.system().scheduler(), executor);
    entries.add(registration);
    return registration;
  }

  /**
   * Applies an action to each registration and waits at most {@code actormesh.consul.timeout}, so
   * that an unresponsive Consul cannot block the node's shutdown.
   */
  private CompletionStage<Void> applyToAll(
      List<ConsulRegistration> registrations,
      Function<ConsulRegistration, CompletionStage<Void>> action) {
    if (registrations.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> all =
        CompletableFuture.allOf(
            registrations.stream()
                .map(action)
                .map(CompletionStage::toCompletableFuture)
                .toArray(CompletableFuture<?>[]::new));
    return Timers.system()
        .completeOnTimeout(all, null, settings.timeout())
        .whenCompleteAsync((done, failure) -> {}, executor);
  }

  private boolean usesConsulDiscovery() {
    return node.formation().method() instanceof DiscoveredNodes nodes
        && nodes.method().equals(DiscoveredNodes.CONSUL);
  }
}
