package io.actormesh.membership.formation.join;

import io.actormesh.membership.formation.CompatibilityExchange;
import io.actormesh.membership.formation.FormationDecider;
import io.actormesh.membership.formation.rule.SystemNameCheck;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * Checks whether the contact points would accept this node's settings, and logs any mismatch. Pekko
 * logs the reason for a rejection only on the rejecting node; this class also logs it on the
 * joining node.
 */
final class JoinCompatibility {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(JoinCompatibility.class);

  /**
   * How long shutdown waits for the rejection reason. This is longer than the timeout of a
   * compatibility request and shorter than the timeout of the first shutdown phase.
   */
  private static final Duration REASON_TIMEOUT = Duration.ofSeconds(4);

  /**
   * The maximum number of compatibility requests per node. Each request times out after 3 seconds,
   * so a slow node has a minute to start.
   */
  private static final int MAX_ATTEMPTS = 20;

  private final Address self;
  private final CompatibilityExchange exchange;

  private final SystemNameCheck systemNames;
  private final Set<Address> checkedNodes = ConcurrentHashMap.newKeySet();

  private final CompletableFuture<String> rejection = new CompletableFuture<>();
  private volatile boolean closed;

  JoinCompatibility(ActorSystem<?> system) {
    this.self = Cluster.get(system).selfMember().address();
    this.exchange = new CompatibilityExchange(system);

    this.systemNames = FormationDecider.of(system).systemNames();
    // Pekko shuts down a rejected node immediately and gives no reason, so delay the shutdown until
    // the reason is known.
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
    shutdown.addTask(
        CoordinatedShutdown.PhaseBeforeServiceUnbind(),
        "actormesh-refusal",
        () -> awaitRejectionReason(shutdown));
  }

  /**
   * Returns a message that names the rejecting node and the reason, or an empty string if no node
   * has rejected this node.
   */
  String rejection() {
    return rejection.getNow("");
  }

  void check(Address node) {
    if (!node.equals(self)) {
      check(node, MAX_ATTEMPTS);
    }
  }

  private void check(Address node, int attemptsLeft) {
    if (attemptsLeft > 0 && !closed) {
      exchange
          .mismatchesWith(node)
          .whenComplete(
              (mismatches, failure) -> {
                if (mismatches == null) {
                  check(node, attemptsLeft - 1);
                } else {
                  reportMismatches(node, mismatches);
                }
              });
    }
  }

  /** Checks the node that a contact point has reported, once for each address. */
  void checkDiscovered(Address node) {
    systemNames.onAddress(node);
    if (checkedNodes.add(node)) {
      check(node);
    }
  }

  /**
   * Stops retrying the compatibility checks. Called once this node has joined or the join has
   * failed.
   */
  void close() {
    closed = true;
  }

  private void reportMismatches(Address node, List<String> mismatches) {
    for (String mismatch : mismatches) {
      String reason = node.hostPort() + " rejects this node: " + mismatch;
      LOG.error("{}", reason);
      rejection.complete(reason);
    }
  }

  private CompletionStage<Done> awaitRejectionReason(CoordinatedShutdown shutdown) {
    boolean rejected =
        shutdown
            .getShutdownReason()
            .filter(CoordinatedShutdown.incompatibleConfigurationDetectedReason()::equals)
            .isPresent();
    return rejected
        ? Timers.system()
            .completeOnTimeout(rejection.copy(), "", REASON_TIMEOUT)
            .thenApply(reason -> Done.getInstance())
        : CompletableFuture.completedFuture(Done.getInstance());
  }
}
