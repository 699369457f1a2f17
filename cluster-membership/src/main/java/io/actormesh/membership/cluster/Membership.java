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
import io.actormesh.membership.database.DatabaseClient;
import io.actormesh.membership.formation.Admission;
import io.actormesh.membership.formation.KnownMeshKeeper;
import io.actormesh.membership.formation.LinkPortCheck;
import io.actormesh.membership.formation.MajorityState;
import io.actormesh.membership.formation.ProbeResponder;
import io.actormesh.membership.formation.arbiter.Guests;
import io.actormesh.membership.formation.join.ContactPoints;
import io.actormesh.membership.formation.join.DuplicateMeshDetector;
import io.actormesh.membership.formation.join.Joiner;
import io.actormesh.membership.formation.known.KnownMeshFile;
import io.actormesh.membership.formation.recovery.Recovery;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.membership.lease.LeaseTerms;
import io.actormesh.membership.lease.MajorityLease;
import io.actormesh.membership.publication.Published;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.membership.registry.ReplicatedRegistry;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Leave;
import org.jetbrains.annotations.ApiStatus;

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

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(Membership.class);
  private static final Duration VOTER_TIMEOUT = Duration.ofSeconds(2);

  private final ActorSystem<?> system;
  private final MembershipSettings settings;
  private final Published<MembershipView> view;
  private final ReplicatedRegistry registry;
  private final ClusterSizeMonitor sizeMonitor;
  private final MajorityLease lease;
  private final LostConnectionLog lostConnectionLog;
  private final DuplicateMeshDetector duplicateMeshDetector;
  private final KnownMeshKeeper meshKeeper;
  private final ExitPolicy exitPolicy;
  private final Optional<ArbiterClient> arbiter;
  private final Optional<DatabaseClient> database;
  private final Admission admission;
  private final Optional<LinkPortCheck> linkPort;
  private final Guests guests;
  private final MajorityState majority;
  private final Recovery recovery;

  private Membership(ActorSystem<?> system, NodeDescriptor self, MembershipSettings settings) {
    this.system = system;
    this.settings = settings;
    NodeId id = self.id();
    Timers timers = Timers.of(system);
    Config cluster = system.settings().config().getConfig("pekko.cluster");
    Config resolver = cluster.getConfig("split-brain-resolver");
    int monitors = cluster.getInt("failure-detector.monitored-by-nr-of-members");
    view = new Published<>(MembershipView.empty(id, monitors), MembershipView::version);
    guests = new Guests(view.get(), timers, settings.clock());
    registry =
        ReplicatedRegistry.start(
            system,
            NodeEntry.starting(self),
            settings.registry(),
            settings.clock(),
            settings.callbacks());
    exitPolicy = new ExitPolicy(system);
    lease =
        LeaseActor.start(
            system,
            id,
            Majority.of(resolver),
            LeaseTerms.of(system.settings().config()),
            settings.clock(),
            member -> registry.snapshot().isStarting(member),
            exitPolicy);
    exitPolicy.watch(() -> registry.snapshot().isStarting(id), lease::isConfirmed);
    arbiter =
        settings
            .arbiter()
            .map(
                store ->
                    ArbiterClient.start(
                        system, store, settings.maxTimeWithoutArbiter(), lease, view::get));
    if (arbiter.isPresent()) {
      settings.directory().ifPresent(path -> new DirectoryHolder(system, path, id, lease).start());
    }
    meshKeeper =
        KnownMeshKeeper.start(
            system,
            settings.directory().map(KnownMeshFile::new),
            view::get,
            registry::snapshot,
            lease::isEstablished,
            settings.clock());
    majority =
        new MajorityState(
            lease,
            guests,
            meshKeeper,
            view::get,
            registry::snapshot,
            () -> arbiter.flatMap(ArbiterClient::problem),
            KubernetesRoster.start(system, self, settings, lease, view::get),
            LeaseTerms.of(system.settings().config()),
            timers);
    database = settings.database().map(use -> DatabaseClient.start(id, use, lease, view::get));
    Optional<HostPort> link =
        settings.stateful()
            ? Optional.of(new HostPort(self.linkHost(), self.linkPort()))
            : Optional.empty();
    admission =
        new Admission(
            system, majority, database, link, settings.maxTimeWithoutArbiter().isPresent());
    ProbeResponder.start(system, self.name(), majority, admission);
    linkPort =
        link.map(address -> LinkPortCheck.start(system, address, view::get, registry::snapshot));
    // The registry subscribes first, so that it is notified of a membership change before any other
    // listener.
    guests.peers().subscribe(registry::onMembersChanged);
    view.subscribe(majority::onView);
    sizeMonitor =
        new ClusterSizeMonitor(
            resolver.getDuration("stable-after"),
            cluster.getDuration("failure-detector.acceptable-heartbeat-pause"));
    view.subscribe(sizeMonitor);
    system.systemActorOf(
        ViewTracker.create(view, settings.clock()),
        "actormesh-members",
        DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher"));
    system.systemActorOf(
        SystemMessagePadding.create(),
        "actormesh-padding",
        DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher"));
    lostConnectionLog = new LostConnectionLog(meshKeeper::names, lease::isStarved);
    view.subscribe(lostConnectionLog);
    view.subscribe(meshKeeper::onChange);
    registry.subscribe(meshKeeper::onChange);
    duplicateMeshDetector =
        DuplicateMeshDetector.start(system, view::get, settings.formation(), this::contactPoints);
    recovery =
        Recovery.start(
            system, majority, duplicateMeshDetector::lastListed, this::servesWithoutMajority);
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
    return new Membership(system, self, settings);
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

  /** Returns the client of the arbiter, if this node has one. */
  public Optional<ArbiterClient> arbiter() {
    return arbiter;
  }

  /** Returns the client that announces this node in its database. The caller must close it. */
  public Optional<DatabaseClient> database() {
    return database;
  }

  /** Returns the evidence about whether this node belongs to its mesh. */
  public Admission admission() {
    return admission;
  }

  /**
   * Returns the fault of a host of stateful services whose link port other members cannot reach.
   */
  public Optional<LinkPortCheck.Fault> linkPortFault() {
    return linkPort.flatMap(LinkPortCheck::fault);
  }

  /** Returns a problem and its fix if the arbiter shows a running mesh that excludes this node. */
  public Optional<String> exclusion() {
    return majority.describeExclusion();
  }

  /**
   * Returns a sentence that describes the connection failures that this node last observed while it
   * was a member.
   */
  public String describeLostConnections() {
    return (recovery.describeExit().orElse("") + " " + lostConnectionLog.describe()).strip();
  }

  /**
   * Returns warnings about the cluster, each with a fix. A warning is issued if {@code
   * stable-after} is too short for the cluster size, if a second mesh with the same name exists, if
   * the member list cannot be saved, or while this node waits to join.
   */
  public List<String> warnings() {
    return Stream.of(
            sizeMonitor.warning(view.get().members().size()).stream(),
            duplicateMeshDetector.warnings().stream(),
            meshKeeper.warning().stream(),
            majority.describeWait().stream())
        .flatMap(warnings -> warnings)
        .toList();
  }

  /** Returns whether this node currently detects a second mesh with the same name. */
  public boolean detectsDuplicateMesh() {
    return !duplicateMeshDetector.warnings().isEmpty();
  }

  /** Returns whether this node has lost its majority, waits for one to join, or was removed. */
  public boolean lacksMajority() {
    return majority.lacksMajority();
  }

  /** Returns the cause as a sentence if this node {@linkplain #lacksMajority lacks a majority}. */
  public Optional<String> missingMajority() {
    return majority.describe();
  }

  /**
   * Returns {@link #missingMajority} without addresses, for the error of a call. It is fast while
   * this node has a majority.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Optional<String> missingMajorityForCallers() {
    return majority.describeForCallers();
  }

  /** Returns whether neither its settings nor its application make this node exit in a minority. */
  public boolean servesWithoutMajority() {
    return exitPolicy.reasonToExit().isEmpty();
  }

  /**
   * Returns a stage that completes once this node lacks a majority, may serve without one, and has
   * the registry entries of its reachable peers.
   */
  public CompletionStage<Void> whenServingWithoutMajority() {
    return recovery
        .whenMajorityMissing()
        .thenCompose(
            missing ->
                servesWithoutMajority() ? awaitEntriesOfGuests() : new CompletableFuture<>());
  }

  /** Has no timeout, because a guest may have access rules that this node must read. */
  private CompletionStage<Void> awaitEntriesOfGuests() {
    return registry
        .awaitAllEntries()
        .thenCompose(
            waited ->
                peers().members().stream()
                        .filter(peer -> peer.reachable() && view().member(peer.id()).isEmpty())
                        .allMatch(guest -> registry.snapshot().entry(guest.id()).isPresent())
                    ? CompletableFuture.completedFuture(null)
                    : awaitEntriesOfGuests());
  }

  /** Returns the nodes with which this node exchanges calls: the members and the {@link Guests}. */
  public MembershipView peers() {
    return guests.peers().get();
  }

  /** Returns the number of members of the current mesh, or of the mesh that this node waits for. */
  public int knownSize() {
    return Math.max(view().members().size(), recovery.largestKnownMesh());
  }

  /** Declares nodes permanently lost; see {@link Recovery#declareLost}. */
  public CompletionStage<List<String>> declareLost(Set<String> namesOrAddresses, boolean dryRun) {
    return recovery.declareLost(namesOrAddresses, dryRun);
  }

  /** Returns whether a node serves calls, either with a majority or as a new process. */
  public CompletionStage<Boolean> isBack(NodeId node) {
    return recovery.isBack(node);
  }

  /**
   * Waits until the mesh does not need this node's vote to remove a failed member. Returns false if
   * it still does after the timeout, or immediately if there is no majority.
   */
  public CompletionStage<Boolean> whenVoteIsSpare(Duration timeout) {
    return view().selfMember().isEmpty()
        ? CompletableFuture.completedFuture(true)
        : lease
            .whenVoteIsSpare(timeout)
            .thenApplyAsync(
                spare -> spare,
                system
                    .dispatchers()
                    .lookup(DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher")));
  }

  /**
   * Ends this node's probation. The stage completes once the mesh can rely on its vote, or after 2
   * s if a member is slow or the node has no majority.
   */
  public CompletionStage<?> becomeVoter() {
    return Timers.of(system)
        .completeOnTimeout(
            lease.onReady().toCompletableFuture(),
            null,
            lacksMajority() ? Duration.ZERO : VOTER_TIMEOUT)
        .thenRunAsync(() -> {}, settings.callbacks());
  }

  /** Stops as a crashed member does, so that this node counts for a majority after its restart. */
  public void stopWithoutLeaving() {
    LOG.info("This node stops without leaving the cluster, because the mesh needs its vote");
    ClusterEnvironment.stopWithoutLeaving(system);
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
   * with {@link io.actormesh.membership.formation.rule.JoinFailedException} if the node stops
   * first, or if the join timeout expires, in which case the actor system shuts down.
   */
  public CompletionStage<MembershipView> join() {
    return Joiner.join(
            system, view, settings.formation(), this::contactPoints, settings.callbacks())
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

  /** Creates the client on demand, because a node with seeds may lack Pekko HTTP. */
  private ContactPoints contactPoints() {
    return new ContactPoints(system, ClusterTlsEngines.of(system.classicSystem()));
  }
}
