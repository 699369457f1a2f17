package io.actormesh.membership.formation;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * Determines the cluster ID after this node has joined.
 *
 * <p>The oldest member chooses the ID. It reuses the ID of the previous cluster if any of the nodes
 * that formed this cluster has stored that ID, and otherwise generates a new ID. A running node
 * never changes its cluster ID.
 */
final class ClusterIdAgreement {

  private static final Duration RETRY_DELAY = Duration.ofMillis(500);

  private final ActorSystem<?> system;
  private final FormationDecider decider;
  private final CompatibilityExchange exchange;
  private final Runnable onAgreed;
  private final AtomicBoolean started = new AtomicBoolean();

  ClusterIdAgreement(ActorSystem<?> system, Runnable onAgreed) {
    this.system = system;
    this.decider = FormationDecider.of(system);
    this.exchange = new CompatibilityExchange(system);
    this.onAgreed = onAgreed;
  }

  /** Starts querying the members until the ID is known. Subsequent calls have no effect. */
  void start() {
    if (started.compareAndSet(false, true)) {
      attempt();
    }
  }

  private void attempt() {
    var unused =
        StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
            .filter(member -> member.status().equals(MemberStatus.up()))
            .min(Member.ageOrdering())
            .map(oldest -> query(oldest.address()))
            .orElseGet(() -> CompletableFuture.completedFuture(""))
            .exceptionally(failure -> "")
            .thenAccept(
                id -> {
                  if (id.isEmpty()) {
                    retryLater();
                  } else {
                    decider.setClusterId(id);
                    onAgreed.run();
                  }
                });
  }

  /** Returns the cluster ID of the oldest member, or an empty string if it has not chosen one. */
  private CompletionStage<String> query(Address member) {
    if (member.equals(Cluster.get(system).selfMember().address())) {
      String inherited = decider.inheritedClusterId();
      return CompletableFuture.completedFuture(
          inherited.isEmpty() ? UUID.randomUUID().toString() : inherited);
    }
    // A non-member replies with the ID of its previous cluster, which must be ignored.
    return exchange.ask(member, null).thenApply(reply -> reply.member() ? reply.clusterId() : "");
  }

  private void retryLater() {
    system
        .scheduler()
        .scheduleOnce(
            RETRY_DELAY,
            this::attempt,
            system
                .dispatchers()
                .lookup(DispatcherSelector.fromConfig("pekko.actor.internal-dispatcher")));
  }
}
