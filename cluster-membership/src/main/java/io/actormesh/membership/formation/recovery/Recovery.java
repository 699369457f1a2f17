package io.actormesh.membership.formation.recovery;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.Config;
import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipException;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.formation.FormationDecider;
import io.actormesh.membership.formation.MajorityState;
import io.actormesh.membership.formation.NodeProbe;
import io.actormesh.membership.formation.recovery.RecoveryRule.Verdict;
import io.actormesh.membership.formation.rule.Presence;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.lease.LeaseTerms;
import io.actormesh.membership.lease.Quorum;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;

/** Probes the other nodes while this member has no majority, and applies {@link RecoveryRule}. */
public final class Recovery {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(Recovery.class);
  private static final Duration INTERVAL = Duration.ofMillis(500);

  private final ActorSystem<?> system;
  private final FormationDecider decider;
  private final MajorityState state;
  private final Majority majority;
  private final RecoveryRule rule;
  private final Timers timers;
  private final Supplier<Collection<String>> listed;
  private final BooleanSupplier servesWithoutMajority;
  private final CompletableFuture<Void> majorityMissing = new CompletableFuture<>();
  private volatile boolean reported;
  private volatile Optional<String> exitReason = Optional.empty();

  private Recovery(
      ActorSystem<?> system,
      MajorityState state,
      Supplier<Collection<String>> listed,
      BooleanSupplier servesWithoutMajority) {
    Config config = system.settings().config();
    this.system = system;
    this.decider = FormationDecider.of(system);
    this.state = state;
    this.listed = listed;
    this.servesWithoutMajority = servesWithoutMajority;
    this.timers = Timers.of(system);
    this.majority = Majority.of(config.getConfig("pekko.cluster.split-brain-resolver"));
    this.rule = new RecoveryRule(majority, LeaseTerms.of(config));
  }

  /**
   * Starts the process, which runs until the actor system terminates.
   *
   * @param listed supplies the addresses of the seed nodes or of the discovered nodes
   */
  public static Recovery start(
      ActorSystem<?> system,
      MajorityState state,
      Supplier<Collection<String>> listed,
      BooleanSupplier servesWithoutMajority) {
    Recovery recovery = new Recovery(system, state, listed, servesWithoutMajority);
    recovery.timers.schedule(INTERVAL, recovery::poll);
    var unused =
        state.removedBy.thenAccept(
            node -> recovery.apply(new Verdict.Exit(node.address() + " has reported its removal")));
    return recovery;
  }

  /** Returns a stage that completes when this node first lacks a majority and knows its guests. */
  public CompletionStage<Void> whenMajorityMissing() {
    return majorityMissing;
  }

  /** Returns the reason as a sentence if {@link RecoveryRule} has made this node exit. */
  public Optional<String> describeExit() {
    return exitReason.map(reason -> "It downed itself, because " + reason + ".");
  }

  private void poll() {
    state.observeArbiter();
    boolean lacking = state.lacksMajority();
    if (state.lease.hasEnded()) {
      return;
    }
    report(lacking);
    state.guests.expire(state.lease.isConfirmed());
    if (state.lease.isConfirmed()) {
      state.onConfirmed();
      rule.reset();
    }
    boolean isMember = state.view().selfMember().isPresent();
    CompletionStage<?> round =
        isMember && state.lease.lacksMajority()
            ? round(false)
            : CompletableFuture.completedFuture(null);
    var unused =
        round.whenComplete(
            (done, failure) -> {
              if (failure != null) {
                LOG.warn("Failed to check whether a majority is back", failure);
              }
              timers.schedulePoll(INTERVAL, this::poll);
              if (lacking && decider.hasProbed()) {
                majorityMissing.complete(null);
              }
            });
  }

  private void report(boolean lacking) {
    if (lacking && !reported) {
      LOG.warn(
          "{} Singleton services, entities and policy changes are unavailable until a majority is back."
              + " Stateless services keep their last access rules and a share of each quota, so the mesh"
              + " can exceed a quota.{}{}",
          state.describe().orElse(""),
          servesWithoutMajority.getAsBoolean()
              ? " To shut down instead, set actormesh.cluster.without-majority = exit."
              : "",
          advice());
    } else if (reported && !lacking) {
      LOG.info("This node has a majority again");
    }
    reported = lacking;
  }

  private String advice() {
    if (!decider.reliesOnArbiter()) {
      return " If nodes are permanently lost, declare them with meshctl lost";
    }
    return state.arbiterProblem.get().isPresent()
        ? " This node regains its majority through the arbiter, once it reaches that database"
        : state.describeExclusion().map(" "::concat).orElse("");
  }

  private CompletionStage<Void> round(boolean requestsPledges) {
    Map<NodeId, MemberStatus> before = statuses();
    return decider
        .probeForRecovery(listed.get(), requestsPledges)
        .thenCompose(
            nodes -> {
              ProbeResult own = requireNonNull(nodes.get(state.view().self().address()));
              if (!before.equals(statuses())) {
                // The round does not cover the current members.
                return CompletableFuture.completedFuture(null);
              }
              if (!Quorum.of(state.view()).needsArbiter()) {
                state.roster.ifPresent(roster -> roster.recover(nodes).thenAccept(this::onStopped));
              }
              Verdict verdict =
                  rule.evaluate(own, nodes, Quorum.of(state.view()), timers.nowMillis());
              if (verdict instanceof Verdict.RequestPledges && !requestsPledges) {
                return round(true);
              }
              apply(verdict);
              return CompletableFuture.completedFuture(null);
            });
  }

  private void onStopped(Set<String> addresses) {
    if (!state.lease.isConfirmed() && state.lost.addAll(addresses)) {
      LOG.warn(
          "Continuing the mesh without {}, because Kubernetes confirms that they have stopped",
          addresses);
    }
  }

  private Map<NodeId, MemberStatus> statuses() {
    return state.view().members().stream().collect(Collectors.toMap(Member::id, Member::status));
  }

  private void apply(Verdict verdict) {
    if (verdict instanceof Verdict.Remove remove) {
      state.lease.removeMissing(remove.missing());
    } else if (verdict instanceof Verdict.Exit exit && !state.lease.isConfirmed()) {
      exitReason = Optional.of(exit.reason());
      LOG.warn("This node is downing itself, because {}", exit.reason());
      Cluster cluster = Cluster.get(system);
      cluster.down(cluster.selfAddress());
    }
  }

  /**
   * Declares nodes permanently lost, and returns their display names. The stage fails with {@link
   * MembershipException} if a node is unknown or responds, or if the mesh has a majority or would
   * still lack one.
   */
  public CompletionStage<List<String>> declareLost(Set<String> namesOrAddresses, boolean dryRun) {
    return decider
        .probeForRecovery(listed.get(), false)
        .thenApply(
            nodes -> {
              Map<String, String> names = resolve(namesOrAddresses, nodes);
              if (!dryRun) {
                LOG.warn(
                    "An operator has declared these nodes permanently lost: {}", names.values());
                state.lost.addAll(names.keySet());
              }
              return List.copyOf(names.values());
            });
  }

  private Map<String, String> resolve(Set<String> declared, Map<String, ProbeResult> nodes) {
    List<String> awaited = decider.awaitedByArbiter(nodes);
    if (decider.reliesOnArbiter() || (!awaited.isEmpty() && awaited.containsAll(declared))) {
      return LossDeclaration.resolveAwaited(declared, awaited, state.unreached.running(), nodes);
    }
    Map<String, String> names = LossDeclaration.resolve(declared, nodes, state.listedByRoster());
    LossDeclaration.requireSufficient(names.keySet(), nodes, majority);
    return names;
  }

  /** Returns whether a node serves calls, either with a majority or as a new process. */
  public CompletionStage<Boolean> isBack(NodeId node) {
    return new NodeProbe(system)
        .queryState(decider.address(node.address()))
        .handle(
            (reply, failure) -> {
              Presence now = reply == null ? null : reply.presence();
              return now != null && now.ready() && (now.confirmed() || !now.id().equals(node));
            });
  }

  /** Returns the size of this node's saved list or, without a majority, of any peer's if larger. */
  public int largestKnownMesh() {
    return Math.max(state.keeper.names().size(), state.lacksMajority() ? state.largestList : 0);
  }
}
