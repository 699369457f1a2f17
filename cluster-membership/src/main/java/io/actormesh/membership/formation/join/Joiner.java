package io.actormesh.membership.formation.join;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.Subscription;
import io.actormesh.membership.formation.FormationDecider;
import io.actormesh.membership.formation.rule.FormationCandidates;
import io.actormesh.membership.formation.rule.FormationRule;
import io.actormesh.membership.formation.rule.JoinDiagnosis;
import io.actormesh.membership.formation.rule.JoinFailedException;
import io.actormesh.membership.formation.rule.JoinProgress;
import io.actormesh.membership.formation.rule.Obstacle;
import io.actormesh.membership.formation.settings.DiscoveredNodes;
import io.actormesh.membership.formation.settings.FormationSettings;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.membership.formation.settings.ListedNodes;
import io.actormesh.membership.formation.settings.SelfFormation;
import io.actormesh.membership.publication.Published;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContextExecutor;

/**
 * Joins a node to the cluster, from the first contact point lookup until the node is up or the join
 * times out.
 */
public final class Joiner {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(Joiner.class);

  /**
   * The logger for the last messages before the JVM exits, which a background thread could lose.
   */
  private static final Logger EXIT_LOG = LoggerFactory.getLogger(Joiner.class);

  private static final Duration FOUNDING_POLL_INTERVAL = Duration.ofMillis(50);

  private final ActorSystem<?> system;
  private final Published<MembershipView> view;
  private final FormationSettings settings;
  private final Executor callbacks;
  private final HostPort self;
  private final Supplier<CompletionStage<List<HostPort>>> contactPoints;

  /** The lookups of a discovery method, or null if the method lists the nodes itself. */
  private final @Nullable DiscoveryJoin discovery;

  private final JoinCompatibility compatibility;
  private final JoinProgress progress;
  private final FormationDecider decider;
  private final CompletableFuture<MembershipView> joined = new CompletableFuture<>();
  private volatile Timers.Timer timeout = () -> {};

  private Joiner(
      ActorSystem<?> system,
      Published<MembershipView> view,
      FormationSettings settings,
      Supplier<ContactPoints> contacts,
      Executor callbacks) {
    this.system = system;
    this.view = view;
    this.settings = settings;
    this.callbacks = callbacks;
    this.self = HostPort.of(Cluster.get(system).selfMember().address());

    this.compatibility = new JoinCompatibility(system);
    this.progress = new JoinProgress(settings.method().describe());
    this.decider = FormationDecider.of(system);
    this.discovery =
        settings.method() instanceof DiscoveredNodes nodes
            ? new DiscoveryJoin(
                system,
                nodes,
                settings.lookupInterval(),
                contacts.get(),
                compatibility,
                this::isDone)
            : null;
    this.contactPoints =
        discovery != null
            ? discovery::lastLookup
            : () -> ((ListedNodes) settings.method()).contactPoints(self);
  }

  /**
   * Starts joining the cluster. The stage completes on the given executor with the first view in
   * which this node is up or weakly up. The stage fails with {@link JoinFailedException} if the
   * node stops first or the join timeout expires. After a timeout, the actor system shuts down with
   * the reason "cluster join unsuccessful".
   */
  public static CompletionStage<MembershipView> join(
      ActorSystem<?> system,
      Published<MembershipView> view,
      FormationSettings settings,
      Supplier<ContactPoints> contacts,
      Executor callbacks) {
    Joiner joiner = new Joiner(system, view, settings, contacts, callbacks);
    joiner.start();
    return joiner.joined;
  }

  private void start() {
    LOG.info("Joining as {} using {}", self, settings.method().describe());
    decider.initialize(settings);
    if (discovery != null) {
      discovery.start(dispatcher());
    }
    Subscription subscription = view.subscribe(this::onView);
    scheduleTimeout(settings.joinTimeout());
    Cancellable lookups = schedule(Duration.ZERO, settings.lookupInterval(), this::lookUp);
    system.getWhenTerminated().thenRun(this::onTerminated);
    var unused =
        decider
            .admission()
            .whenRejected()
            .thenAcceptAsync(
                cause ->
                    fail(new JoinFailedException(cause.problem(), cause.fix(), progress.points())),
                dispatcher());
    joined
        .whenComplete(
            (up, e) -> {
              subscription.close();
              timeout.cancel();
              lookups.cancel();
              compatibility.close();
            })
        .exceptionally(e -> null);
  }

  private Cancellable schedule(Duration initialDelay, Duration interval, Runnable action) {
    return system.scheduler().scheduleWithFixedDelay(initialDelay, interval, action, dispatcher());
  }

  private void scheduleTimeout(Duration delay) {
    timeout = Timers.of(system).schedule(delay, this::onJoinTimeout);
  }

  private void onView(MembershipView current) {
    current
        .selfMember()
        .filter(member -> member.status().isUpOrWeaklyUp())
        .ifPresent(member -> joined.completeAsync(() -> current, callbacks));
  }

  private boolean isDone() {
    return joined.isDone() || view.get().selfMember().isPresent();
  }

  private void lookUp() {
    if (isDone()) {
      return;
    }
    if (decider
        .state()
        .lease
        .arbiterStatus()
        .filter(status -> status.own().hasEnded())
        .isPresent()) {
      fail(JoinDiagnosis.revoked(self, progress.points()));
      return;
    }
    try {
      contactPoints.get().whenComplete(this::onContactPoints);
    } catch (RuntimeException e) {
      onContactPoints(null, e);
    }
  }

  private void onContactPoints(@Nullable List<HostPort> points, @Nullable Throwable problem) {
    if (points == null) {
      progress.onFailure(problem);
    } else if (points.isEmpty()) {
      progress.onEmptyResult();
    } else {
      if (progress.onFound(points)) {
        contact(points);
      }
      if (settings.method() instanceof DiscoveredNodes nodes) {
        progress.onWaiting(
            JoinDiagnosis.formationBlocker(nodes, points, unresponsiveNames(points)));
      }
    }
  }

  /** Returns the display names of the contact points that do not respond. */
  private List<String> unresponsiveNames(List<HostPort> points) {
    return discovery == null ? List.of() : discovery.unresponsiveNames(points);
  }

  /**
   * Starts joining through the given contact points. Call this method only when they have changed,
   * because Pekko retries automatically and a repeated request would restart its join process.
   */
  private void contact(List<HostPort> points) {
    if (settings.method() instanceof DiscoveredNodes nodes) {

      LOG.info(
          "{} returned {} ({} nodes required)", nodes.describe(), points, nodes.requiredNodes());
      return;
    }
    Cluster cluster = Cluster.get(system);
    if (settings.method() instanceof SelfFormation) {
      formAlone(cluster);
      return;
    }
    logPossibleAlias(points);
    points.forEach(point -> compatibility.check(point.addressLike(cluster.selfMember().address())));
    FormationCandidates candidates =
        new FormationCandidates(
            points.stream().map(HostPort::toString).toList(),
            List.of(),
            true,
            "",
            FormationCandidates.seedTimeout(system.settings().config()));
    BooleanSupplier isObsolete = () -> isDone() || !points.equals(progress.points());
    new JoinOrFormProcess(
            system, () -> Optional.of(candidates), () -> false, isObsolete, dispatcher())
        .poll();
  }

  private void formAlone(Cluster cluster) {
    Optional<FormationRule.Verdict> wait = decider.admission().otherMeshes();
    if (wait.isEmpty()) {
      cluster.manager().tell(new Join(cluster.selfMember().address()));
    } else if (!joined.isDone()) {
      decider.recordVerdict(wait.get());
      Timers.of(system).schedule(FOUNDING_POLL_INTERVAL, () -> formAlone(cluster));
    }
  }

  /**
   * Logs a hint if a contact point may be an alias of this node's address, because a node
   * recognizes itself only by an exact match.
   */
  private void logPossibleAlias(List<HostPort> points) {
    if (!points.contains(self) && points.stream().anyMatch(point -> point.port() == self.port())) {
      LOG.info("The contact points {} do not include this node's address {}", points, self);
    }
  }

  private void onJoinTimeout() {
    if (joined.isDone()) {
      return;
    }
    // The timeout restarts whenever another member replies, so slow members only delay the join.
    Duration remaining = settings.joinTimeout().minus(decider.joinCheck().sinceProgress());
    if (remaining.compareTo(Duration.ZERO) > 0) {
      scheduleTimeout(remaining);
      return;
    }
    boolean admitted = view.get().selfMember().isPresent();
    List<String> unreached = admitted ? List.of() : decider.joinCheck().unreachedNames();
    FormationRule.Verdict.Wait waiting = decider.lastWait();
    Optional<Obstacle> obstacle = decider.admission().obstacle();
    if (obstacle.isPresent() && !decider.state().lacksMajority()) {
      fail(JoinDiagnosis.obstructed(settings, self, progress.points(), obstacle.get()));
    } else if (decider.state().lacksMajority()
        && (admitted || decider.awaitsMajority(settings.joinTimeout()))) {
      // The node may be serving calls, and has already reported why it waits.
      scheduleTimeout(settings.joinTimeout());
    } else if (!admitted
        && (unreached.isEmpty() ? waiting.meshMayExist() : decider.isRejoining())) {
      // A former member keeps waiting instead of shutting down. A restart would not help, and would
      // only delay the join once the other nodes are reachable again.
      LOG.error(
          "{}",
          unreached.isEmpty()
              ? JoinDiagnosis.waitingForMeshMessage(waiting.reason())
              : JoinDiagnosis.unreachedMembersMessage(unreached));
      scheduleTimeout(settings.joinTimeout());
    } else if (unreached.isEmpty()) {
      fail(timeoutFailure());
    } else {
      fail(JoinDiagnosis.membersUnreached(settings, self, progress.points(), unreached));
    }
  }

  private JoinFailedException timeoutFailure() {
    List<HostPort> points = progress.points();
    Optional<String> arbiter = decider.state().arbiterProblem.get();
    if (arbiter.isPresent() && view.get().selfMember().isEmpty()) {
      return JoinDiagnosis.arbiterUnavailable(settings, self, points, arbiter.get());
    }
    JoinFailedException failure =
        JoinDiagnosis.timedOut(
            settings, self, points, unresponsiveNames(points), progress.problem(), view.get());
    String systemNames = view.get().selfMember().isEmpty() ? decider.systemNames().problem() : "";
    return systemNames.isEmpty()
        ? failure
        : new JoinFailedException(failure.problem() + " " + systemNames, failure.fix(), points);
  }

  private void fail(JoinFailedException failure) {
    if (joined.completeExceptionally(failure)) {
      EXIT_LOG.error("{}", failure.getMessage());
      CoordinatedShutdown.get(system)
          .runAll(CoordinatedShutdown.clusterJoinUnsuccessfulReason())
          .exceptionally(
              e -> {
                EXIT_LOG.warn("Shutdown after the failed join did not complete cleanly", e);
                return Done.getInstance();
              });
    }
  }

  private void onTerminated() {
    String reason =
        CoordinatedShutdown.get(system).getShutdownReason().map(Object::toString).orElse("unknown");
    joined.completeExceptionally(
        JoinDiagnosis.stopped(settings, progress.points(), problem(), reason));
  }

  private String problem() {
    String refusal = compatibility.rejection();
    return refusal.isEmpty() ? progress.problem().problem() : refusal;
  }

  /**
   * Returns Pekko's internal dispatcher, so that the join timeout fires even if the application's
   * dispatcher is starved.
   */
  private ExecutionContextExecutor dispatcher() {
    return system
        .dispatchers()
        .lookup(DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher"));
  }
}
