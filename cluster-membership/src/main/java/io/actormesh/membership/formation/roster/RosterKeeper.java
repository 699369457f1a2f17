package io.actormesh.membership.formation.roster;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.membership.Member;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.formation.rule.FormationRule.Verdict;
import io.actormesh.membership.formation.rule.Obstacle;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.lease.MajorityLease;
import io.actormesh.membership.roster.Roster;
import io.actormesh.membership.roster.Roster.Change;
import io.actormesh.membership.roster.Roster.Entry;
import io.actormesh.membership.roster.Roster.Role;
import io.actormesh.membership.roster.Roster.Snapshot;
import io.actormesh.membership.roster.Roster.Status;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Records this process in the {@link Roster} from before its join until it has stopped its work,
 * and removes the processes that the mesh has removed. This class is thread-safe.
 */
public final class RosterKeeper {

  /** The delay in which further changes of the members can arrive. */
  private static final Duration PRUNE_DELAY = Duration.ofSeconds(1);

  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  private final RosterClient client;
  private final MajorityLease lease;
  private final Supplier<MembershipView> view;
  private final Timers timers;
  private final NodeId self;
  private final AtomicBoolean enrolling = new AtomicBoolean();
  private final AtomicBoolean pruning = new AtomicBoolean();
  private final AtomicBoolean recovering = new AtomicBoolean();

  private volatile boolean enrolled;
  private volatile boolean mayBeRecorded;
  private volatile Set<NodeId> members = Set.of();
  private volatile Optional<String> advice = Optional.empty();

  /** The members that have had an entry in the roster with the given ID. */
  private record Seen(String rosterId, Set<NodeId> members) {}

  private volatile Seen seen = new Seen("", Set.of());

  public RosterKeeper(
      Roster roster, MajorityLease lease, Supplier<MembershipView> view, Timers timers) {
    this.client = new RosterClient(roster);
    this.lease = lease;
    this.view = view;
    this.timers = timers;
    this.self = view.get().self();
  }

  /** Returns the processes in the version that was read last. */
  public List<Entry> entries() {
    return client.snapshot().map(Snapshot::entries).orElse(List.of());
  }

  /** Returns the failure of the last request. */
  public Optional<Obstacle> problem() {
    return client.problem();
  }

  /** Returns a clause about the members that keep this node from recovering its mesh. */
  public Optional<String> advice() {
    return advice;
  }

  /** Reads the roster before a round of probes. */
  public CompletionStage<Boolean> refresh() {
    return client.update(true, version -> Optional.empty());
  }

  /** Returns the rule for the version that was read last, or empty if no roster is in use. */
  Optional<RosterRule> rule(Map<String, ProbeResult> nodes, Set<String> lost) {
    Optional<RosterRule> rule =
        client.snapshot().map(version -> new RosterRule(self, version, nodes, lost));
    if (rule.filter(each -> !each.awaited(Set.of()).isEmpty()).isPresent()) {
      client.watch();
    }
    return rule;
  }

  /** Records this process as the founder, unless the roster has changed since the rule read it. */
  CompletionStage<Verdict> found(RosterRule rule) {
    mayBeRecorded = true;
    return client
        .replace(rule.roster(), new Change(rule.responding(), Role.FOUNDER))
        .thenApply(
            written ->
                written
                    ? new Verdict.Form()
                    : new Verdict.Wait("the Lease selects the pod that forms the mesh", false));
  }

  /** Returns whether this process is recorded, so that it may join. Repeat the call until it is. */
  public boolean requestJoin() {
    if (!enrolled && enrolling.compareAndSet(false, true)) {
      mayBeRecorded = true;
      client
          .update(
              false,
              version -> change(version, entry -> entry.status() != Status.REPLACED, Role.MEMBER))
          .thenAccept(
              written -> {
                enrolled = written;
                enrolling.set(false);
              });
    }
    return enrolled;
  }

  /** Applies a new view of the members. */
  public void onView(MembershipView next) {
    Set<NodeId> current = next.members().stream().map(Member::id).collect(Collectors.toSet());
    if (!current.equals(members)) {
      members = current;
      schedulePrune(PRUNE_DELAY);
    }
  }

  private void schedulePrune(Duration delay) {
    if (!lease.hasEnded() && pruning.compareAndSet(false, true)) {
      timers.schedule(
          delay,
          () ->
              lease
                  .whenFormerMembersStopped()
                  .thenRun(() -> timers.schedule(Duration.ZERO, this::prune)));
    }
  }

  private void prune() {
    pruning.set(false);
    client
        .update(true, this::withoutFormerMembers)
        .thenAccept(
            written -> {
              // A removed process keeps its entry until its container has stopped.
              if (!written
                  || entries().stream().anyMatch(entry -> !members.contains(entry.process()))) {
                schedulePrune(RETRY_DELAY);
              }
            });
  }

  /** Keeps a process that is not a member only while it runs, because it may be about to join. */
  private Optional<Change> withoutFormerMembers(Snapshot version) {
    remember(version);
    Set<NodeId> current = members;
    if (!lease.isConfirmed()) {
      return Optional.empty();
    }
    return change(
        version,
        entry -> current.contains(entry.process()) || entry.status() == Status.RUNNING,
        Role.MEMBER);
  }

  private void remember(Snapshot version) {
    Set<NodeId> all =
        new HashSet<>(seen.rosterId().equals(version.id()) ? seen.members() : Set.of());
    version.entries().forEach(entry -> all.add(entry.process()));
    all.retainAll(members);
    seen = new Seen(version.id(), all);
  }

  /**
   * Returns the addresses of the missing members of a mesh without a majority if all of them have
   * stopped, and no other mesh can exist. Otherwise, the result is empty.
   */
  public CompletionStage<Set<String>> recover(Map<String, ProbeResult> nodes) {
    if (!recovering.compareAndSet(false, true)) {
      return completedFuture(Set.of());
    }
    client.watch();
    AtomicReference<Set<String>> stopped = new AtomicReference<>(Set.of());
    return client
        .update(
            true, version -> planRecovery(new RosterRule(self, version, nodes, Set.of()), stopped))
        .thenApply(
            written -> {
              timers.schedule(PRUNE_DELAY, () -> recovering.set(false));
              return written ? stopped.get() : Set.of();
            });
  }

  private Optional<Change> planRecovery(RosterRule rule, AtomicReference<Set<String>> stopped) {
    remember(rule.roster());
    Set<NodeId> missing = new HashSet<>(view.get().members().stream().map(Member::id).toList());
    Set<NodeId> survivors =
        rule.nodes().values().stream()
            .map(ProbeResult::presence)
            .filter(presence -> presence != null && missing.contains(presence.id()))
            .map(presence -> Objects.requireNonNull(presence).id())
            .collect(Collectors.toSet());
    missing.removeAll(survivors);
    List<Entry> awaited = rule.awaited(survivors);
    advice = awaited.isEmpty() ? Optional.empty() : Optional.of(rule.describe(awaited));
    // A founder removes this entry. A member without an entry therefore has no proof.
    boolean proven =
        awaited.isEmpty() && isRecorded(rule.roster()) && seen.members().containsAll(missing);
    stopped.set(
        proven ? missing.stream().map(NodeId::address).collect(Collectors.toSet()) : Set.of());
    return proven
        ? change(rule.roster(), entry -> rule.responding().contains(entry.process()), Role.MEMBER)
        : Optional.empty();
  }

  /** Removes this process, which must have stopped its work, so that no successor waits for it. */
  public CompletionStage<Boolean> withdraw() {
    client.close();
    return mayBeRecorded
        ? client.update(false, version -> change(version, any -> true, Role.NONE))
        : completedFuture(true);
  }

  /** Returns the change to the given content, or empty if the roster already has it. */
  private Optional<Change> change(Snapshot version, Predicate<Entry> keeps, Role role) {
    List<Entry> others =
        version.entries().stream().filter(entry -> !entry.process().equals(self)).toList();
    return others.stream().allMatch(keeps) && isRecorded(version) == (role != Role.NONE)
        ? Optional.empty()
        : Optional.of(
            new Change(
                others.stream().filter(keeps).map(Entry::process).collect(Collectors.toSet()),
                role));
  }

  private boolean isRecorded(Snapshot version) {
    return version.entries().stream().anyMatch(entry -> entry.process().equals(self));
  }
}
