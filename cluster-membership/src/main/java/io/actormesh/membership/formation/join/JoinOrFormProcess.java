package io.actormesh.membership.formation.join;

import io.actormesh.membership.formation.FormationDecider;
import io.actormesh.membership.formation.rule.FormationCandidates;
import io.actormesh.membership.formation.rule.FormationRule.Verdict;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import scala.concurrent.ExecutionContextExecutor;

/**
 * Joins an existing mesh through the listed nodes or former members, or forms a new mesh if {@code
 * FormationRule} allows it. This class replaces Pekko's logic for the first seed node. That logic
 * forms a cluster whenever the other seed nodes do not respond in time, and thus creates a second
 * cluster if they are merely unreachable.
 */
final class JoinOrFormProcess {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(JoinOrFormProcess.class);

  /** The first interval. A join takes several rounds, most of which wait only for one reply. */
  private static final long MIN_POLL_MILLIS = 20;

  private static final long MAX_POLL_MILLIS = 250;

  private final ActorSystem<?> system;
  private final FormationDecider decider;
  private final Supplier<Optional<FormationCandidates>> candidates;
  private final BooleanSupplier meshExists;
  private final BooleanSupplier isDone;
  private final ExecutionContextExecutor executor;
  private final SeedJoin seeds;
  private volatile long pollMillis = MIN_POLL_MILLIS;

  /**
   * Creates the process without starting it.
   *
   * @param candidates returns the current candidates, or empty while they are unknown
   * @param meshExists returns whether a contact point reports a mesh, whose cluster ports may
   *     refuse this node's connections
   * @param isDone returns whether the process should stop, for example because the node has joined
   *     or the join has failed
   */
  JoinOrFormProcess(
      ActorSystem<?> system,
      Supplier<Optional<FormationCandidates>> candidates,
      BooleanSupplier meshExists,
      BooleanSupplier isDone,
      ExecutionContextExecutor executor) {
    this.system = system;
    this.seeds = new SeedJoin(system);
    this.decider = FormationDecider.of(system);
    this.candidates = candidates;
    this.meshExists = meshExists;
    this.isDone = isDone;
    this.executor = executor;
  }

  /** Probes the other nodes repeatedly until this node has joined or formed a mesh. */
  void poll() {
    if (!isDone.getAsBoolean()) {
      candidates.get().ifPresentOrElse(this::evaluate, this::pollLater);
    }
  }

  private void evaluate(FormationCandidates current) {
    var unused = decider.evaluate(current).thenAcceptAsync(this::decide, executor);
  }

  private void decide(Verdict verdict) {
    if (isDone.getAsBoolean()) {
      return;
    }
    Cluster cluster = Cluster.get(system);
    if (verdict instanceof Verdict.Form && !meshExists.getAsBoolean()) {
      LOG.info("No existing mesh found; forming a new mesh");
      cluster.manager().tell(new Join(cluster.selfMember().address()));
      return;
    }
    if (verdict instanceof Verdict.Join join) {
      seeds.through(join.members().stream().map(decider::address).toList());
    }
    pollLater();
  }

  private void pollLater() {
    Duration delay = Duration.ofMillis(pollMillis);
    pollMillis = Math.min(MAX_POLL_MILLIS, delay.toMillis() * 5 / 4);
    var unused = system.scheduler().scheduleOnce(delay, this::poll, executor);
  }
}
