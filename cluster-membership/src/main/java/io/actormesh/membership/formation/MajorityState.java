package io.actormesh.membership.formation;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.arbiter.ArbiterStatus;
import io.actormesh.membership.formation.arbiter.ArbiterDiagnosis;
import io.actormesh.membership.formation.arbiter.ArbiterRule;
import io.actormesh.membership.formation.arbiter.Guests;
import io.actormesh.membership.formation.arbiter.UnreachedVoters;
import io.actormesh.membership.formation.roster.RosterKeeper;
import io.actormesh.membership.formation.rule.FormationRule;
import io.actormesh.membership.formation.rule.Presence;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.lease.LeaseTerms;
import io.actormesh.membership.lease.MajorityLease;
import io.actormesh.membership.lease.Quorum;
import io.actormesh.membership.roster.Roster;
import io.actormesh.runtime.time.Timers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Whether this node has a majority, before and after its join. This class is thread-safe. */
public final class MajorityState {

  /** The wait for a majority before a node starts without one. Other nodes may be starting too. */
  private static final long SERVE_AFTER_MILLIS = 4_000;

  private static final long NOT_WAITING = Long.MAX_VALUE;

  public final MajorityLease lease;
  public final Guests guests;
  public final KnownMeshKeeper keeper;
  public final Supplier<Optional<String>> arbiterProblem;
  public final Optional<RosterKeeper> roster;
  final DownedMembers downed = new DownedMembers();
  public final UnreachedVoters unreached;

  /** The first node that has reported the removal of this node. */
  public final CompletableFuture<NodeId> removedBy = new CompletableFuture<>();

  /** The nodes that an operator has declared lost, until this node has a majority. */
  public final Set<String> lost = ConcurrentHashMap.newKeySet();

  /** The size of the largest member list in the last round of probes. */
  public volatile int largestList;

  private final Supplier<MembershipView> view;
  private final Supplier<RegistrySnapshot> registry;
  private final Timers timers;

  /** The rule of a node with an arbiter, once it has started to join. */
  volatile @Nullable ArbiterRule arbiterRule;

  private volatile long waitingSince = NOT_WAITING;
  private volatile String waitReason = "";
  private volatile String currentWait = "";
  private volatile boolean waitsToJoin;

  public MajorityState(
      MajorityLease lease,
      Guests guests,
      KnownMeshKeeper keeper,
      Supplier<MembershipView> view,
      Supplier<RegistrySnapshot> registry,
      Supplier<Optional<String>> arbiterProblem,
      Optional<RosterKeeper> roster,
      LeaseTerms terms,
      Timers timers) {
    this.unreached = new UnreachedVoters(terms.acceptablePause());
    this.arbiterProblem = arbiterProblem;
    this.roster = roster;
    this.lease = lease;
    this.guests = guests;
    this.keeper = keeper;
    this.view = view;
    this.registry = registry;
    this.timers = timers;
  }

  /** Returns whether this node has lost its majority, waits for one to join, or was removed. */
  public boolean lacksMajority() {
    return (waitsToJoin || lease.lacksMajority() || lease.hasEnded())
        && !lease.isConfirmed()
        && !hasLeft();
  }

  private boolean hasLeft() {
    // The peers of a removed node are frozen, so only a graceful leave takes this node out of them.
    return lease.hasEnded()
        && guests.peers().get().selfMember().filter(self -> self.status().isActive()).isEmpty();
  }

  /** Returns a problem and its fix if the arbiter shows a running mesh that excludes this node. */
  public Optional<String> describeExclusion() {
    if (!lacksMajority()) {
      return Optional.empty();
    }
    if (lease.arbiterStatus().filter(status -> status.own().hasEnded()).isPresent()) {
      return Optional.of("The mesh has revoked this node in the arbiter, so it is about to exit.");
    }
    ArbiterRule rule = arbiterRule;
    Optional<ArbiterStatus> status = lease.arbiterStatus();
    if (rule == null || status.isEmpty() || view.get().selfMember().isPresent()) {
      return Optional.empty();
    }
    List<String> members = rule.excludedBy(status.get(), arbiterProblem.get().isEmpty());
    return members.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ArbiterDiagnosis.exclusion(
                members,
                members.equals(unreached.running()),
                view.get().self().address(),
                rule.outsider));
  }

  /** Applies the arbiter's latest reply, unless this node is a member. */
  public void observeArbiter() {
    ArbiterRule rule = arbiterRule;
    if (rule != null && view.get().selfMember().isEmpty()) {
      lease.arbiterStatus().ifPresent(status -> rule.onStatus(status, timers.nowMillis()));
    }
  }

  long nowMillis() {
    return timers.nowMillis();
  }

  /** Returns the cause as a sentence if this node lacks a majority. */
  public Optional<String> describe() {
    if (!lacksMajority()) {
      return Optional.empty();
    }
    MembershipView current = view.get();
    if (lease.hasEnded()) {
      return Optional.of(
          "This node has no majority, because it is no longer a member of the mesh.");
    }
    if (current.selfMember().isEmpty()) {
      return Optional.of(
          "This node has no majority, and has not joined, because " + waitReason + ".");
    }
    List<String> missing =
        current.unreachable().stream().map(id -> displayName(id.address())).sorted().toList();
    String cause =
        missing.isEmpty() ? "" : ", because " + String.join(", ", missing) + " cannot be reached";
    if (!Quorum.of(current).needsMajority() && current.members().size() == 1) {
      return Optional.of(
          "This node has no majority: it is the only member, and the arbiter does not confirm it.");
    }
    if (!Quorum.of(current).needsMajority()
        && missing.isEmpty()
        && arbiterProblem.get().isPresent()) {
      return Optional.of(
          "This node has no majority until it reaches the arbiter, because the other members no longer confirm it or actormesh.cluster.max-time-without-arbiter has passed.");
    }
    if (!Quorum.of(current).needsMajority()) {
      return Optional.of(
          "This node has no majority: neither the arbiter nor all other members confirm it"
              + cause
              + ".");
    }
    return Optional.of(
        "This node has no majority of the "
            + current.members().size()
            + " members of its mesh"
            + roster.flatMap(RosterKeeper::advice).map(", because "::concat).orElse(cause)
            + ".");
  }

  /**
   * Returns the cause for the error of a call if this node lacks a majority. It has no addresses,
   * because the ingress sends it to clients.
   */
  public Optional<String> describeForCallers() {
    if (!lacksMajority()) {
      return Optional.empty();
    }
    return Optional.of(
        arbiterProblem.get().isPresent() && !lease.hasEnded()
            ? "This node has no majority, because it cannot reach the database that is the mesh's arbiter."
            : "This node cannot reach a majority of the mesh's nodes.");
  }

  /** Returns a sentence about a wait before the join that {@link #describe} does not report. */
  public Optional<String> describeWait() {
    String reason = currentWait;
    return reason.isEmpty()
            || lacksMajority()
            || lease.hasEnded()
            || view.get().selfMember().isPresent()
        ? Optional.empty()
        : Optional.of("This node has not joined or formed a mesh yet, because " + reason + ".");
  }

  /** Returns the addresses of the other processes that the arbiter last listed. */
  List<String> listedByArbiter() {
    return lease.arbiterStatus().stream()
        .flatMap(status -> status.listed().stream())
        .map(row -> row.id().address())
        .toList();
  }

  /** Returns the processes that the roster last listed. */
  public List<Roster.Entry> listedByRoster() {
    return roster.map(RosterKeeper::entries).orElse(List.of());
  }

  /**
   * Returns whether the arbiter or the roster has recorded the join. Repeat the call until it has.
   */
  boolean requestJoin() {
    return lease.requestJoin() && roster.map(RosterKeeper::requestJoin).orElse(true);
  }

  private String displayName(String address) {
    String name = keeper.names().getOrDefault(address, "");
    return name.isEmpty() || name.equals(address) ? address : name + " (" + address + ")";
  }

  /** Records the verdict of a round before the join. */
  void onVerdict(FormationRule.Verdict verdict) {
    currentWait = verdict instanceof FormationRule.Verdict.Wait wait ? wait.reason() : "";
    if (verdict instanceof FormationRule.Verdict.Wait wait && wait.meshMayExist()) {
      waitReason = wait.reason();
      waitingSince = Math.min(waitingSince, timers.nowMillis());
      if (timers.nowMillis() - waitingSince >= SERVE_AFTER_MILLIS) {
        waitsToJoin = true;
      }
    } else {
      waitingSince = NOT_WAITING;
    }
  }

  /** Applies a new view of the members. */
  public void onView(MembershipView next) {
    guests.onView(next);
    downed.onView(next);
    roster.ifPresent(present -> present.onView(next));
  }

  public void onConfirmed() {
    waitsToJoin = false;
    lost.clear();
  }

  /** Updates the guests from a round of probes, in which nodes of other clusters are absent. */
  void onRound(Map<String, ProbeResult> nodes) {
    largestList =
        nodes.values().stream().mapToInt(node -> node.known().members().size()).max().orElse(0);
    nodes.forEach(
        (address, node) -> {
          Presence presence = node.presence();
          if (presence != null) {
            guests.onHeard(presence.id(), lacksMajority() && !presence.confirmed());
          } else if (node.status() == ProbeResult.NodeStatus.ABSENT) {
            guests.onAbsent(address);
          }
        });
  }

  public MembershipView view() {
    return view.get();
  }

  Presence presence() {
    MembershipView current = view.get();
    return new Presence(
        current.self(),
        lease.admitsJoins(),
        lacksMajority(),
        registry.get().candidateNodes().contains(current.self()),
        current.members().stream()
            .filter(member -> member.status().isActive() || member.status() == MemberStatus.LEAVING)
            .map(Member::id)
            .toList(),
        Set.copyOf(lost));
  }
}
