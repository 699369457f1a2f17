package io.actormesh.membership.formation;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.typesafe.config.Config;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.formation.arbiter.ArbiterRule;
import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.known.RememberedCluster;
import io.actormesh.membership.formation.roster.RosterFormation;
import io.actormesh.membership.formation.roster.RosterKeeper;
import io.actormesh.membership.formation.rule.FormationCandidates;
import io.actormesh.membership.formation.rule.FormationPromise;
import io.actormesh.membership.formation.rule.FormationRule;
import io.actormesh.membership.formation.rule.FormationRule.Verdict;
import io.actormesh.membership.formation.rule.Obstacle;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.formation.rule.SystemNameCheck;
import io.actormesh.membership.formation.settings.FormationSettings;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.membership.lease.LeaseTerms;
import io.actormesh.membership.lease.Quorum;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.remote.FailureDetector;
import org.jspecify.annotations.Nullable;

/**
 * Probes other nodes and applies {@link FormationRule} to the results, and then {@link JoinCheck}
 * to a mesh that it finds. This class is an extension with one instance per actor system, which the
 * joiner and the responder to probes share.
 */
public final class FormationDecider implements Extension {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(FormationDecider.class);

  /**
   * The time that the losing side of a partition needs to shut down, after it has downed itself or
   * its lease has expired.
   */
  private static final Duration SHUTDOWN_MARGIN = Duration.ofSeconds(3);

  private static final Verdict CHECKING_MEMBERS =
      new Verdict.Wait("this node has not reached every member yet", false);

  private static final Verdict RECORDING_JOIN =
      new Verdict.Wait("the join of this node has not been recorded yet", false);

  private static final Verdict COMPARING_DATABASES =
      new Verdict.Wait("no member is known to have the database of this node", false);

  /** The time for both nodes to notice a restart of their database. */
  private static final long LOG_OBSTACLE_AFTER_MILLIS = 3_000;

  private static final class Id extends ExtensionId<FormationDecider> {

    private static final Id INSTANCE = new Id();

    @Override
    public FormationDecider createExtension(ActorSystem<?> system) {
      return new FormationDecider(system);
    }
  }

  private final Address self;
  private final ProbeRounds rounds;
  private final JoinCheck joinCheck;

  /**
   * Runs the continuations of {@link JoinCheck}, which completes its stages under its lock. A round
   * takes that lock while it holds this object's, so the opposite order would deadlock.
   */
  private final Executor executor;

  private final FormationPromise formationPromise = new FormationPromise();
  private final Config cluster;
  private final LeaseTerms terms;
  private final SystemNameCheck systemNames;
  private volatile RememberedCluster remembered = RememberedCluster.NONE;
  private volatile String name = "";
  private volatile String clusterId = "";
  private volatile @Nullable FormationRule rule;
  private volatile Optional<RosterFormation> withRoster = Optional.empty();
  private volatile @Nullable MajorityState state;
  private volatile @Nullable Admission admission;
  private volatile long evaluatedAt;
  private volatile Verdict.Wait lastWait = new Verdict.Wait("", false);

  @GuardedBy("this") private Object stableView = Map.of();

  @GuardedBy("this") private long stableSince;

  @GuardedBy("this") private long obstacleSince = Long.MAX_VALUE;

  @GuardedBy("this") private Optional<Obstacle> loggedObstacle = Optional.empty();

  private FormationDecider(ActorSystem<?> system) {
    this.self = Cluster.get(system).selfMember().address();
    this.cluster = system.settings().config().getConfig("pekko.cluster");
    this.terms = LeaseTerms.of(system.settings().config());
    this.executor =
        system
            .dispatchers()
            .lookup(DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher"));
    NodeProbe probe = new NodeProbe(system);
    this.systemNames = new SystemNameCheck(self);
    Timers timers = Timers.of(system);
    this.rounds = new ProbeRounds(HostPort.of(self).toString(), this, probe, timers);
    this.joinCheck =
        new JoinCheck(
            HostPort.of(self).toString(),
            (node, padded) -> probeMember(probe, node, padded),
            timers);
  }

  private CompletionStage<ProbeResult> probeMember(NodeProbe probe, String node, boolean padded) {
    state().unreached.onProbe(node, state().nowMillis());
    return probe
        .probeMember(address(node), padded, padded ? admission().link : null)
        .thenApply(
            result -> {
              // A node of another cluster may have taken the address of a dead member.
              if (joinCheck.isOfSameMesh(node, result) || !result.hasResponded()) {
                var unused = admission().databases.onResult(node, result, true);
              }
              return result;
            });
  }

  public static FormationDecider of(ActorSystem<?> system) {
    return Id.INSTANCE.apply(system);
  }

  public SystemNameCheck systemNames() {
    return systemNames;
  }

  public JoinCheck joinCheck() {
    return joinCheck;
  }

  void remember(RememberedCluster rememberedCluster) {
    remembered = rememberedCluster;
  }

  RememberedCluster remembered() {
    return remembered;
  }

  KnownMesh knownMesh() {
    return remembered.mesh();
  }

  /** Provides the parts that are created after this extension. Call this before the first probe. */
  void attach(String nodeName, MajorityState majorityState, Admission evidence) {
    name = nodeName;
    admission = evidence;
    joinCheck.requireLinkPort(evidence.link);
    state = majorityState;
  }

  public MajorityState state() {
    return requireNonNull(state);
  }

  public Admission admission() {
    return requireNonNull(admission);
  }

  /** Returns the addresses that keep this node from claiming the arbiter until they are lost. */
  public List<String> awaitedByArbiter(Map<String, ProbeResult> nodes) {
    ArbiterRule withArbiter = state().arbiterRule;
    return state()
        .lease
        .arbiterStatus()
        .filter(status -> state().view().selfMember().isEmpty())
        .map(status -> withArbiter == null ? List.<String>of() : withArbiter.awaited(status, nodes))
        .orElse(List.of());
  }

  String name() {
    return name;
  }

  /** Returns whether the arbiter alone decides whether this node may continue the mesh. */
  public boolean reliesOnArbiter() {
    ArbiterRule withArbiter = state().arbiterRule;
    MembershipView view = state().view();
    return view.selfMember().isPresent()
        ? !Quorum.of(view).needsMajority()
        : withArbiter != null && withArbiter.onlyMethod;
  }

  /** Returns whether this node waits for a majority, and has looked for one within the time. */
  public boolean awaitsMajority(Duration within) {
    return state().lacksMajority() && nowMillis() - evaluatedAt < within.toMillis();
  }

  /**
   * Returns whether a round of probes has been processed, and waits for one that is in progress.
   */
  public synchronized boolean hasProbed() {
    return !rounds.lastResults().isEmpty();
  }

  /** Returns the name that this node has in the saved member lists of the previous cluster. */
  String memberName() {
    return remembered.memberName(name);
  }

  /** Returns the ID of the cluster that this node has joined, or an empty string. */
  String clusterId() {
    return clusterId;
  }

  void setClusterId(String id) {
    clusterId = id;
  }

  /**
   * Returns the most recent cluster ID that this node or any probed node has stored, or an empty
   * string if none has stored an ID.
   */
  synchronized String inheritedClusterId() {
    return rounds.lastResults().values().stream()
        .filter(result -> !result.clusterId().isEmpty())
        .max(Comparator.comparingLong(result -> result.known().changedAt()))
        .map(ProbeResult::clusterId)
        .orElse(remembered.id());
  }

  /**
   * Returns whether this node stopped without leaving its previous mesh gracefully, in which case
   * the other members may have removed it as unreachable.
   */
  public boolean isRejoining() {
    return knownMesh().members().containsKey(HostPort.of(self).toString());
  }

  /** Initializes the formation rule. Must be called before the first evaluation. */
  public void initialize(FormationSettings settings) {
    boolean formsNew = settings.formsNew();
    Set<String> lost = settings.lostNodes();
    if (cluster.getStringList("roles").contains(Quorum.ARBITER_ROLE)) {
      state().arbiterRule =
          new ArbiterRule(
              settings,
              state().unreached,
              state().lost,
              admission()::otherMeshes,
              state().lease::onNoMeshFound);
    }
    Majority majority = Majority.of(cluster.getConfig("split-brain-resolver"));
    // A restarted node has forgotten the leases that it confirmed, so they must have expired.
    long stopMillis =
        Math.max(
            terms.acceptablePause() + terms.shutdownAfter(),
            majority.isCountBased() ? terms.longestHold() : 0);
    rule = new FormationRule(majority, formsNew, lost, SHUTDOWN_MARGIN.plusMillis(stopMillis));
    withRoster =
        state()
            .roster
            .filter(any -> formsNew)
            .map(keeper -> new RosterFormation(keeper, majority, state().lost));
    synchronized (this) {
      stableSince = nowMillis();
    }
    state().lost.addAll(lost);
    if (knownMesh().hasVoter(remembered.self())) {
      var unused = state().lease.onReady();
    }
  }

  /**
   * Promises to join the given candidate if it forms a mesh, and returns whether the promise was
   * granted.
   */
  boolean promise(String candidate) {
    return formationPromise.promise(candidate, nowMillis());
  }

  /**
   * Returns the most recent {@code Wait} verdict, which explains why this node has not joined or
   * formed a mesh yet.
   */
  public Verdict.Wait lastWait() {
    return lastWait;
  }

  /**
   * Probes the candidates and the members of the previous mesh, and returns the verdict. This takes
   * several seconds if a node does not respond. The verdict is {@code Join} only after this node
   * has reached every member. Calls must not overlap.
   */
  public CompletionStage<Verdict> evaluate(FormationCandidates candidates) {
    evaluatedAt = nowMillis();
    if (joinCheck.hasFoundMesh()) {
      return checkMembers();
    }
    // The first reply from a member ends the search, so a silent seed node does not delay the join.
    return joinCheck
        .whenMeshFound()
        .<Verdict>thenApplyAsync(found -> CHECKING_MEMBERS, executor)
        .applyToEither(applyRule(candidates), Function.identity())
        .thenCompose(
            verdict ->
                verdict instanceof Verdict.Join || joinCheck.hasFoundMesh()
                    ? checkMembers()
                    : CompletableFuture.completedFuture(verdict));
  }

  /** Probes the listed nodes, the members and the guests, without drawing a conclusion. */
  public CompletionStage<Map<String, ProbeResult>> probeForRecovery(
      Collection<String> listed, boolean requestsPledges) {
    FormationCandidates candidates =
        new FormationCandidates(List.copyOf(listed), List.of(), true, "", Duration.ZERO);
    return rounds
        .probeAll(candidates, requestsPledges)
        .thenApply(received -> recordRound(received, candidates));
  }

  private synchronized Map<String, ProbeResult> recordRound(
      Map<String, ProbeResult> received, FormationCandidates candidates) {
    Map<String, ProbeResult> results = rounds.record(received, candidates);
    state().onRound(rounds.admittedResults());
    return results;
  }

  private CompletionStage<Verdict> checkMembers() {
    // The join is recorded while the members are probed.
    var unused = state().requestJoin();
    return joinCheck
        .poll()
        .thenApplyAsync(
            contacts -> contacts.isEmpty() ? CHECKING_MEMBERS : joinThrough(contacts), executor);
  }

  /** Waits for the vote on a former process at this address, which a join would bypass. */
  private Verdict joinThrough(List<String> contacts) {
    Optional<Verdict> obstacle = databaseObstacle();
    if (obstacle.isPresent()) {
      return obstacle.get();
    }
    if (!state().requestJoin()) {
      return RECORDING_JOIN;
    }
    return joinCheck.replacesMember()
            && Majority.of(cluster.getConfig("split-brain-resolver")).isCountBased()
        ? CHECKING_MEMBERS
        : new Verdict.Join(contacts);
  }

  /** Returns the wait for a member that is not known to have this node's database, and logs it. */
  private synchronized Optional<Verdict> databaseObstacle() {
    Optional<Obstacle> obstacle = admission().databaseObstacle();
    long now = nowMillis();
    obstacleSince = obstacle.isPresent() ? Math.min(obstacleSince, now) : Long.MAX_VALUE;
    if (obstacle.isPresent()
        && now - obstacleSince >= LOG_OBSTACLE_AFTER_MILLIS
        && !obstacle.equals(loggedObstacle)) {
      loggedObstacle = obstacle;
      LOG.error("{}", obstacle.get().describe());
    }
    return obstacle.map(any -> COMPARING_DATABASES);
  }

  private CompletionStage<Verdict> applyRule(FormationCandidates candidates) {
    // The roster is read before the probes, and replaced only if it has not changed since.
    return state()
        .roster
        .map(RosterKeeper::refresh)
        .orElse(CompletableFuture.completedFuture(true))
        .thenCompose(read -> rounds.probeAll(candidates, false))
        .thenApply(results -> decide(candidates, results))
        .thenCompose(
            verdict ->
                verdict instanceof Verdict.RequestPromises
                    ? rounds
                        .probeAll(candidates, true)
                        .thenApply(results -> decide(candidates, results))
                    : CompletableFuture.completedFuture(verdict))
        .thenCompose(
            verdict ->
                withRoster
                    .map(roster -> roster.confirm(verdict, rounds.lastResults()))
                    .orElse(CompletableFuture.completedFuture(verdict)));
  }

  ProbeResult ownResult(boolean promised) {
    boolean joined = state().view().selfMember().isPresent();
    return new ProbeResult(
        joined ? NodeStatus.MEMBER : NodeStatus.UNJOINED,
        joined ? name : memberName(),
        state().keeper.current(),
        promised,
        List.of(),
        List.of(),
        joined && !clusterId.isEmpty() ? clusterId : remembered.id(),
        state().presence());
  }

  /**
   * Converts a {@code host:port} member address, as stored in {@link KnownMesh}, to a Pekko
   * address.
   */
  public Address address(String node) {
    return HostPort.parse("member address", node).addressLike(self);
  }

  private synchronized Verdict decide(
      FormationCandidates candidates, Map<String, ProbeResult> received) {
    String selfAddress = HostPort.of(self).toString();
    Map<String, ProbeResult> results = rounds.record(received, candidates);
    systemNames.onProbes(results);
    Map<String, Object> view =
        new HashMap<>(Map.of("listed", candidates.nodes(), "unanswered", candidates.unresolved()));
    results.forEach(
        (node, result) ->
            view.put(
                node, result.status().isUnknown() ? NodeStatus.UNRESPONSIVE : result.status()));
    long now = nowMillis();
    if (!view.equals(stableView)) {
      stableView = view;
      stableSince = now;
    }
    FormationRule currentRule = rule;
    if (currentRule == null) {
      return new Verdict.Wait("the node has not started joining yet", false);
    }
    Duration stableFor = Duration.ofMillis(now - stableSince);
    Function<Map<String, ProbeResult>, Verdict> formationRule =
        nodes -> currentRule.evaluate(selfAddress, candidates, nodes, stableFor);
    Verdict usual =
        withRoster
            .flatMap(roster -> roster.evaluate(results, formationRule))
            .orElseGet(() -> honorPromise(formationRule.apply(results), results, now));
    Verdict verdict = databaseObstacle().orElseGet(() -> consultDatabase(usual, results));
    recordVerdict(verdict);
    state().onVerdict(verdict);
    state().onRound(rounds.admittedResults());
    return verdict;
  }

  private Verdict honorPromise(Verdict verdict, Map<String, ProbeResult> results, long now) {
    Optional<String> silent = formationPromise.renewIfSilent(results, now);
    return silent.isEmpty() || verdict instanceof Verdict.Join
        ? verdict
        : new Verdict.Wait(
            silent.get()
                + " was about to form a mesh and does not respond; if it has stopped, restart this node",
            true);
  }

  private Verdict consultDatabase(Verdict usual, Map<String, ProbeResult> results) {
    ArbiterRule withArbiter = state().arbiterRule;
    if (withArbiter != null) {
      return withArbiter.evaluate(
          usual, results, state().lease.arbiterStatus(), state().arbiterProblem.get());
    }
    return usual instanceof Verdict.Form ? admission().otherMeshes().orElse(usual) : usual;
  }

  /** Logs a reason to wait when it changes. */
  public void recordVerdict(Verdict verdict) {
    if (verdict instanceof Verdict.Wait wait
        && !wait.equals(lastWait)
        && !joinCheck.hasFoundMesh()) {
      lastWait = wait;
      if (wait.meshMayExist()) {
        LOG.warn("Not forming a new mesh: {}", wait.reason());
      } else {
        LOG.info("Waiting to join or form a mesh: {}", wait.reason());
      }
    }
  }

  private static long nowMillis() {
    return (Long) FailureDetector.defaultClock().apply();
  }
}
