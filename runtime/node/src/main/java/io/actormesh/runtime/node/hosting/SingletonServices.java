package io.actormesh.runtime.node.hosting;

import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.membership.lease.MajorityLease;
import io.actormesh.membership.pekko.PekkoDefaults;
import io.actormesh.runtime.host.Host;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.client.NodeClients;
import io.actormesh.runtime.node.plan.Hosting;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.singleton.ClusterSingletonManager;
import org.apache.pekko.cluster.singleton.ClusterSingletonManagerSettings;

/**
 * The singleton services that can run on this node. Pekko Cluster Singleton selects the node that
 * runs each service. On that node, the service is hosted like any other service.
 */
public final class SingletonServices {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(SingletonServices.class);

  /**
   * The dispatcher of the singleton actors. It is separate from the application's threads, so that
   * a handoff proceeds even when those threads are busy.
   */
  private static final String DISPATCHER = "pekko.actor.internal-dispatcher";

  /**
   * The removal margin, which is how long a node waits before it takes over the singletons of a
   * removed node. A margin of 1 ms is safe if the majority lease bounds how long that node's
   * singletons run, because the next instance waits for its fencing token. If the split brain
   * strategy gives no such bound, Pekko's default margin, {@code stable-after}, is used instead.
   */
  private static final Duration MIN_REMOVAL_MARGIN = Duration.ofMillis(1);

  private final ActorSystem<Void> system;
  private final NodePlan plan;
  private final Host host;
  private final Membership membership;
  private final NodeClients clients;
  private final HostedHealth health;
  private final Timers timers;
  private final MajorityLease lease;
  private final Set<String> candidateServices = ConcurrentHashMap.newKeySet();
  private final Map<String, CompletableFuture<Done>> running = new ConcurrentHashMap<>();
  private final LeasedSingletons work;
  private final AtomicBoolean workAdded = new AtomicBoolean();
  private volatile boolean closed;

  public SingletonServices(
      ActorSystem<Void> system,
      NodePlan plan,
      Host host,
      Membership membership,
      NodeClients clients,
      HostedHealth health,
      Timers timers) {
    this.health = health;
    this.timers = timers;
    this.system = system;
    this.plan = plan;
    this.host = host;
    this.membership = membership;
    this.clients = clients;
    this.lease = membership.lease();
    this.work =
        new LeasedSingletons(
            running::isEmpty, () -> candidateServices.stream().anyMatch(host::isHosted));
  }

  boolean isCandidate(String service) {
    return candidateServices.contains(service);
  }

  /**
   * Registers this node as a candidate for running a singleton service. The returned stage
   * completes when the other nodes have confirmed the registration.
   */
  CompletionStage<Done> registerCandidate(Hosting<?> hosting) {
    String service = hosting.contract().name();
    candidateServices.add(service);
    if (workAdded.compareAndSet(false, true)) {
      lease.add(work);
    }
    return membership
        .registry()
        .publish(entry -> HostedEntries.withSingletonCandidate(entry, hosting.contract()))
        .thenApply(
            confirmed -> {
              startManager(service, hosting);
              return Done.getInstance();
            });
  }

  private void startManager(String service, Hosting<?> hosting) {
    ClusterSingletonManagerSettings settings =
        ClusterSingletonManagerSettings.create(
                PekkoDefaults.section(plan.application(), "pekko.cluster.singleton"))
            .withRole(Hosting.singletonRole(service))
            .withRemovalMargin(
                scala.jdk.javaapi.DurationConverters.toScala(
                    lease.expiresBeforeRemoval() ? MIN_REMOVAL_MARGIN : Duration.ZERO));
    Props singleton =
        Adapter.props(() -> SingletonActor.create(this, hosting)).withDispatcher(DISPATCHER);
    Props manager =
        ClusterSingletonManager.props(singleton, SingletonActor.Command.stop(), settings)
            .withDispatcher(DISPATCHER);
    var unused =
        ((ExtendedActorSystem) system.classicSystem())
            .systemActorOf(manager, Hosting.singletonRole(service));
  }

  /**
   * Hands off the running singletons to other nodes by leaving the cluster. Each singleton keeps
   * serving calls until it is handed off. No singleton starts on this node afterward.
   *
   * @return a stage that completes when the handoffs have finished or the timeout has expired.
   *     Singletons that no other node can run are not waited for.
   */
  public CompletionStage<Done> handOff(Duration timeout) {
    boolean hasSuccessor = running.keySet().stream().anyMatch(this::hasOtherCandidate);
    if (!hasSuccessor) {
      closed = true;
      return CompletableFuture.completedFuture(Done.getInstance());
    }
    LOG.info("Handing off singleton services {} to other nodes", Set.copyOf(running.keySet()));
    CompletableFuture<?>[] handOffs =
        running.entrySet().stream()
            .filter(entry -> hasOtherCandidate(entry.getKey()))
            .map(Map.Entry::getValue)
            .toArray(CompletableFuture[]::new);
    var unused = membership.leave();
    return timers
        .completeOnTimeout(CompletableFuture.allOf(handOffs), null, timeout)
        .thenApply(
            ignored -> {
              closed = true;
              return Done.getInstance();
            });
  }

  /**
   * Stops all running singletons immediately. Called when this node has been removed from the
   * cluster, because another node may start them at any time.
   */
  public void stopImmediately() {
    closed = true;
    work.stop();
  }

  /**
   * Returns whether the service can run on another node, ignoring nodes that are leaving the
   * cluster.
   */
  private boolean hasOtherCandidate(String service) {
    RegistrySnapshot snapshot = membership.registry().snapshot();
    return snapshot.entries().values().stream()
        .filter(entry -> !entry.id().equals(snapshot.self()))
        .filter(entry -> snapshot.candidateNodes().contains(entry.id()))
        .anyMatch(entry -> canRun(entry, service));
  }

  private static boolean canRun(NodeEntry entry, String service) {
    return entry.services().containsKey(service);
  }

  // The following methods are called by SingletonActor.

  boolean isClosed() {
    return closed;
  }

  void onActorStarted(String service) {
    running.putIfAbsent(service, new CompletableFuture<>());
  }

  void onActorStopped(String service) {
    CompletableFuture<Done> stopped = running.remove(service);
    if (stopped != null) {
      stopped.complete(Done.getInstance());
    }
  }

  LeasedSingletons work() {
    return work;
  }

  CompletionStage<Long> nextFencingToken() {
    return lease.nextFencingToken();
  }

  /** Starts an instance, which starts no actor and no call once the given term has ended. */
  <C> CompletionStage<Done> serve(Hosting<C> hosting, long term, long fencingToken) {
    ServiceClients serviceClients = clients.forSingleton(hosting.contract().name(), fencingToken);
    return host.hostSingleton(
            hosting.contract(),
            () -> hosting.create(serviceClients),
            () -> work.isCurrent(term) && lease.isHeld())
        .thenApply(
            hosted -> {
              health.startChecks(hosting.contract().name());
              return Done.getInstance();
            });
  }

  CompletionStage<Done> withdraw(String service, Duration timeout) {
    health.stopChecks(service);
    return host.withdraw(service, timeout).thenApply(ignored -> Done.getInstance());
  }

  NodePlan plan() {
    return plan;
  }
}
