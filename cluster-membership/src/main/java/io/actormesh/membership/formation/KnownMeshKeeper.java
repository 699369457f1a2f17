package io.actormesh.membership.formation;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.known.KnownMeshFile;
import io.actormesh.membership.formation.known.KnownMeshSaver;
import io.actormesh.membership.formation.known.RememberedCluster;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/**
 * Updates the file of last known members whenever the membership changes. A node that is joining,
 * leaving or down is saved as pending immediately. Pekko completes its change only after every
 * member has seen that status, so the list covers the change before it takes effect, unless the
 * disk is slower than the gossip.
 */
public final class KnownMeshKeeper {

  /**
   * How long a membership change must be stable before it is saved. A node that shuts down on the
   * losing side of a partition first sees the other members disappear, which must not be recorded
   * as a change of the mesh.
   */
  private static final Duration DEBOUNCE_DELAY = Duration.ofSeconds(2);

  private final ActorSystem<?> system;
  private final FormationDecider decider;
  private final Optional<KnownMeshSaver> saver;
  private final Supplier<MembershipView> view;
  private final Supplier<RegistrySnapshot> registry;
  private final Predicate<NodeId> established;
  private final InstantSource clock;
  private final ClusterIdAgreement agreement;
  private final AtomicBoolean updateScheduled = new AtomicBoolean();
  private volatile boolean hasSaved;

  @GuardedBy("this") private Map<String, String> lastSeenMembers = Map.of();

  private KnownMeshKeeper(
      ActorSystem<?> system,
      Optional<KnownMeshFile> file,
      Supplier<MembershipView> view,
      Supplier<RegistrySnapshot> registry,
      Predicate<NodeId> established,
      InstantSource clock) {
    this.system = system;
    this.decider = FormationDecider.of(system);
    this.saver = file.map(target -> new KnownMeshSaver(target, Timers.of(system)));
    this.view = view;
    this.registry = registry;
    this.established = established;
    this.clock = clock;
    this.agreement = new ClusterIdAgreement(system, this::scheduleUpdate);
  }

  /**
   * Creates a keeper and loads the saved members. This method blocks.
   *
   * @param file the file to use, or empty to keep the members in memory only
   */
  public static KnownMeshKeeper start(
      ActorSystem<?> system,
      Optional<KnownMeshFile> file,
      Supplier<MembershipView> view,
      Supplier<RegistrySnapshot> registry,
      Predicate<NodeId> established,
      InstantSource clock) {
    KnownMeshKeeper keeper = new KnownMeshKeeper(system, file, view, registry, established, clock);
    String self = view.get().self().address();
    keeper.saver.ifPresent(
        saver -> saver.start(self, file.orElseThrow().load(), keeper.decider::remember));
    return keeper;
  }

  /**
   * Schedules an update. Call this method whenever the member view or the registry changes.
   *
   * @param ignored the new view or snapshot; unused, because the keeper reads the current state
   *     itself
   */
  public void onChange(Object ignored) {
    if (status().filter(MemberStatus::isUpOrWeaklyUp).isPresent()) {
      agreement.start();
      savePendingChanges();
    }
    if (status().filter(status -> !status.isActive()).isPresent()) {
      // A leaving node can be gone before an update that its drain has scheduled is due.
      update();
    } else {
      scheduleUpdate();
    }
  }

  private synchronized void savePendingChanges() {
    MembershipView current = view.get();
    if (current.selfMember().filter(self -> self.status().isUpOrWeaklyUp()).isEmpty()) {
      return;
    }
    KnownMesh known = decider.knownMesh();
    // A node that has just joined has no list of this mesh yet.
    KnownMesh mesh =
        hasSaved ? known : new KnownMesh(clock.millis(), members(current, registry.get()));
    save(mesh.withChangesOf(current, established));
  }

  private void scheduleUpdate() {
    boolean joining = status().filter(MemberStatus.JOINING::equals).isPresent();
    if (updateScheduled.compareAndSet(false, true)) {
      system
          .scheduler()
          .scheduleOnce(
              joining ? Duration.ZERO : DEBOUNCE_DELAY,
              this::update,
              system
                  .dispatchers()
                  .lookup(DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher")));
    }
  }

  /** Returns the names of the last known members, by cluster address. */
  public Map<String, String> names() {
    return decider.knownMesh().members();
  }

  /** Returns the list of the current view, which is never outdated, or else the saved list. */
  KnownMesh current() {
    MembershipView now = view.get();
    KnownMesh known = decider.knownMesh();
    if (now.selfMember().isEmpty()) {
      return known;
    }
    Map<String, String> members = new TreeMap<>();
    now.members()
        .forEach(member -> members.put(member.id().address(), name(member, registry.get())));
    // A node that has just joined has no list of this mesh yet.
    long changedAt = hasSaved ? known.changedAt() : clock.millis();
    return new KnownMesh(changedAt, members)
        .withChangesOf(now, established)
        .withPledges(openPledges());
  }

  /**
   * Records that another node may continue the mesh with this node's vote. Returns true once saved.
   */
  synchronized boolean pledge(String address, String name) {
    RememberedCluster before = decider.remembered();
    if (before.mesh().outdated()) {
      return false;
    }
    if (before.mesh().isEmpty()) {
      return true;
    }
    store(
        new RememberedCluster(before.mesh().withPledge(address, name), before.id(), before.self()));
    return saver.map(KnownMeshSaver::isSaved).orElse(true);
  }

  boolean canSave() {
    return !decider.knownMesh().outdated() && warning().isEmpty();
  }

  /** Returns a warning with a fix while the members cannot be saved. */
  public Optional<String> warning() {
    return saver.flatMap(KnownMeshSaver::warning);
  }

  private synchronized void update() {
    updateScheduled.set(false);
    MembershipView current = view.get();
    Optional<MemberStatus> status =
        current.selfMember().map(Member::status).filter(now -> now != MemberStatus.DOWN);
    if (status.isEmpty()) {
      return;
    }
    Map<String, String> members = members(current, registry.get());
    if (status.get().isUpOrWeaklyUp() && !members.equals(lastSeenMembers)) {
      lastSeenMembers = members;
      scheduleUpdate();
      return;
    }
    KnownMesh known = decider.knownMesh();
    boolean sameMembers =
        new KnownMesh(0, members).toSave(current).members().equals(known.members())
            && !known.outdated();
    KnownMesh mesh = new KnownMesh(sameMembers ? known.changedAt() : clock.millis(), members);
    // A node that is not up does not vote, and must not wait for the nodes that leave with it.
    save(status.get().isUpOrWeaklyUp() ? mesh.withChangesOf(current, established) : mesh);
    // No event announces the end of a probation.
    if (status.get().isUpOrWeaklyUp()
        && !current.members().stream().map(Member::id).allMatch(established)) {
      scheduleUpdate();
    }
  }

  @GuardedBy("this") private void save(KnownMesh mesh) {
    RememberedCluster before = decider.remembered();
    String id = decider.clusterId().isEmpty() ? before.id() : decider.clusterId();
    store(
        new RememberedCluster(
            mesh.toSave(view.get()).withPledges(openPledges()), id, view.get().self().address()));
    hasSaved = true;
  }

  /** Keeps the pledges until this node votes itself, and no longer for its former process. */
  private Map<String, String> openPledges() {
    return established.test(view.get().self()) ? Map.of() : decider.knownMesh().pledges();
  }

  @GuardedBy("this") private void store(RememberedCluster now) {
    if (!now.equals(decider.remembered())) {
      // The saver comes first, so that it does not report the stored list after this newer one.
      saver.ifPresent(target -> target.save(now));
      decider.remember(now);
    }
  }

  private Optional<MemberStatus> status() {
    return view.get().selfMember().map(Member::status);
  }

  /**
   * Returns the names of the members that are up or weakly up, by address. A leaving node therefore
   * records the mesh without itself.
   */
  private Map<String, String> members(MembershipView view, RegistrySnapshot registry) {
    Map<String, String> members = new TreeMap<>();
    view.members().stream()
        .filter(member -> member.status().isUpOrWeaklyUp())
        .forEach(member -> members.put(member.id().address(), name(member, registry)));
    return members;
  }

  /** Falls back to the saved name, because a guest hides the member that had its address. */
  private String name(Member member, RegistrySnapshot registry) {
    return registry
        .entry(member.id())
        .map(entry -> entry.node().name())
        .orElse(decider.knownMesh().name(member.id().address()));
  }
}
