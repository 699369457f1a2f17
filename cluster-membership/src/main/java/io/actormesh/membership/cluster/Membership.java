package io.actormesh.membership.cluster;

import com.typesafe.config.Config;
import io.actormesh.membership.EntryConfirmation;
import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipException;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.Registry;
import io.actormesh.membership.Subscription;
import io.actormesh.membership.formation.CompatibilityExchange;
import io.actormesh.membership.formation.DuplicateMeshDetector;
import io.actormesh.membership.formation.Joiner;
import io.actormesh.membership.formation.KnownMeshFile;
import io.actormesh.membership.formation.KnownMeshKeeper;
import io.actormesh.membership.lease.LeaseTerms;
import io.actormesh.membership.lease.MajorityLease;
import io.actormesh.membership.publication.Published;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.membership.registry.ReplicatedRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Leave;

/**
 * The entry point to a node's cluster membership: joining, draining, leaving, the member view and
 * the registry. Start one instance per actor system, which must be configured with {@link
 * ClusterConfig}. The instance stops when the actor system terminates. All methods are thread-safe
 * and non-blocking.
 *
 * <p>At startup, a node calls {@link #start} and {@link #join}, and then publishes its services and
 * {@link NodeState#READY} with {@code registry().publish(...)}. At shutdown, it calls {@link
 * #drain}, completes its in-flight work, and calls {@link #leave}.
 */
public final class Membership {

  private final ActorSystem<?> system;
  private final MembershipSettings settings;
  private final Published<MembershipView> view;
  private final ReplicatedRegistry registry;
  private final ClusterSizeMonitor sizeMonitor;
  private final MajorityLease lease;
  private final LostConnectionLog lostConnectionLog;
  private final DuplicateMeshDetector duplicateMeshDetector;
  private final KnownMeshKeeper meshKeeper;

  private Membership(
      ActorSystem<?> system,
      MembershipSettings settings,
      Published<MembershipView> view,
      ReplicatedRegistry registry,
      ClusterSizeMonitor sizeMonitor,
      MajorityLease lease,
      LostConnectionLog lostConnectionLog,
      DuplicateMeshDetector duplicateMeshDetector,
      KnownMeshKeeper meshKeeper) {
    this.meshKeeper = meshKeeper;
    this.duplicateMeshDetector = duplicateMeshDetector;
    this.lostConnectionLog = lostConnectionLog;
    this.sizeMonitor = sizeMonitor;
    this.lease = lease;
    this.system = system;
    this.settings = settings;
    this.view = view;
    this.registry = registry;
  }

  /**
   * Returns the ID of the local node, which is available as soon as the actor system has started.
   */
  public static NodeId nodeId(ActorSystem<?> system) {
    return MemberConverter.id(Cluster.get(system).selfMember());
  }

  /**
   * Starts member tracking and the registry, without joining the cluster.
   *
   * @param self the descriptor to publish; its ID must equal {@link #nodeId}
   * @throws MembershipException if the descriptor's ID does not match the actor system, or if the
   *     descriptor cannot be encoded or exceeds the registry's {@code max-entry-size}
   */
  public static Membership start(
      ActorSystem<?> system, NodeDescriptor self, MembershipSettings settings) {
    NodeId id = nodeId(system);
    if (!self.id().equals(id)) {
      throw new MembershipException(
          "Node ID mismatch: the descriptor has ID "
              + self.id()
              + ", but the actor system has ID "
              + id
              + ".",
          "Create the descriptor with the ID returned by Membership.nodeId(system).");
    }
    int monitors =
        system
            .settings()
            .config()
            .getInt("pekko.cluster.failure-detector.monitored-by-nr-of-members");
    Published<MembershipView> view =
        new Published<>(MembershipView.empty(id, monitors), MembershipView::version);
    ReplicatedRegistry registry =
        ReplicatedRegistry.start(
            system,
            NodeEntry.starting(self),
            settings.registry(),
            settings.clock(),
            settings.callbacks());
    KnownMeshKeeper meshKeeper =
        KnownMeshKeeper.start(
            system,
            settings.directory().map(KnownMeshFile::new),
            view::get,
            registry::snapshot,
            settings.clock());
    Config config = system.settings().config();
    Config resolver = config.getConfig("pekko.cluster.split-brain-resolver");
    Majority majority = Majority.of(resolver);
    MajorityLease lease =
        LeaseActor.start(
            system,
            id,
            majority,
            LeaseTerms.of(config),
            settings.clock(),
            member -> registry.snapshot().isStarting(member));
    CompatibilityExchange.startResponder(system, self.name(), lease::confirmEarlierRelease);
    // The registry subscribes first, so that it is notified of a membership change before any other
    // listener.
    view.subscribe(registry::onMembersChanged);
    Duration pause =
        config.getDuration("pekko.cluster.failure-detector.acceptable-heartbeat-pause");
    Duration resolverStableAfter = resolver.getDuration("stable-after");
    ClusterSizeMonitor sizeMonitor = new ClusterSizeMonitor(resolverStableAfter, pause);
    view.subscribe(sizeMonitor);
    system.systemActorOf(
        ViewTracker.create(view, settings.clock()),
        "actormesh-members",
        DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher"));
    LostConnectionLog lostConnectionLog = new LostConnectionLog(meshKeeper::names);
    view.subscribe(lostConnectionLog);
    view.subscribe(meshKeeper::onChange);
    registry.subscribe(meshKeeper::onChange);
    DuplicateMeshDetector duplicateMeshDetector =
        DuplicateMeshDetector.start(system, view::get, settings.formation());
    return new Membership(
        system,
        settings,
        view,
        registry,
        sizeMonitor,
        lease,
        lostConnectionLog,
        duplicateMeshDetector,
        meshKeeper);
  }

  /** Returns the ID of the local node. */
  public NodeId self() {
    return view.get().self();
  }

  /** Returns this node's current view of the members. This costs one volatile read. */
  public MembershipView view() {
    return view.get();
  }

  /** Returns this node's lease for work that only one node of the mesh may do at a time. */
  public MajorityLease lease() {
    return lease;
  }

  /**
   * Returns a sentence that describes the connection failures that this node last observed while it
   * was a member.
   */
  public String describeLostConnections() {
    return lostConnectionLog.describe();
  }

  /**
   * Returns warnings about the cluster, each with a fix. A warning is issued if {@code
   * stable-after} is too short for the cluster size, if a second mesh with the same name exists, or
   * if the member list cannot be saved.
   */
  public List<String> warnings() {
    return Stream.of(
            sizeMonitor.warning(view.get().members().size()).stream(),
            duplicateMeshDetector.warnings().stream(),
            meshKeeper.warning().stream())
        .flatMap(warnings -> warnings)
        .toList();
  }

  /** Returns the registry of nodes and services. */
  public Registry registry() {
    return registry;
  }

  /**
   * Registers a listener. The listener is invoked with the current view on the calling thread, and
   * then with each newer view on the view tracker's thread. It must return quickly and must not
   * block.
   */
  public Subscription subscribe(Consumer<MembershipView> listener) {
    return view.subscribe(listener);
  }

  /**
   * Joins the cluster. The stage completes once this node is up and has either received the
   * registry entry of every reachable member or waited for the confirm timeout. The stage fails
   * with {@link io.actormesh.membership.formation.JoinFailedException} if the node stops first, or
   * if the join timeout expires, in which case the actor system shuts down.
   */
  public CompletionStage<MembershipView> join() {
    return Joiner.join(system, view, settings.formation(), settings.callbacks())
        .thenCompose(up -> registry.awaitAllEntries())
        .thenApply(complete -> view.get());
  }

  /**
   * Announces to all nodes that this node accepts no new calls. When the stage completes, every
   * node that confirmed the change has stopped routing calls to this node. Nodes that have not
   * confirmed may still send calls, which must be rejected.
   */
  public CompletionStage<EntryConfirmation> drain() {
    return registry.publish(entry -> entry.withState(NodeState.DRAINING));
  }

  /**
   * Leaves the cluster, after which Pekko shuts down the actor system. Call {@link #drain} first.
   * The stage completes once the member is exiting, down or removed, or the actor system has
   * terminated. It completes immediately if the node never joined.
   */
  public CompletionStage<Void> leave() {
    if (view.get().selfMember().isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<MembershipView> left = awaitView(Membership::hasLeft);
    system.getWhenTerminated().thenRun(() -> left.complete(view.get()));
    Cluster cluster = Cluster.get(system);
    cluster.manager().tell(new Leave(cluster.selfMember().address()));
    return left.thenAccept(last -> {});
  }

  private static boolean hasLeft(MembershipView current) {
    return current
        .selfMember()
        .map(Member::status)
        .map(status -> status == MemberStatus.EXITING || status == MemberStatus.DOWN)
        .orElse(true);
  }

  private CompletableFuture<MembershipView> awaitView(Predicate<MembershipView> condition) {
    CompletableFuture<MembershipView> result = new CompletableFuture<>();
    Subscription subscription =
        view.subscribe(
            current -> {
              if (condition.test(current)) {
                result.completeAsync(() -> current, settings.callbacks());
              }
            });
    return result.whenComplete((value, e) -> subscription.close());
  }
}
