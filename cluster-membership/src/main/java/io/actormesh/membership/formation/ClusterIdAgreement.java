package io.actormesh.membership.formation;

import io.actormesh.membership.formation.Introductions.Introduced;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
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
 * <p>The oldest member that supports cluster IDs chooses the ID. It reuses the ID of the previous
 * cluster if any of the nodes that formed this cluster has stored that ID, and otherwise generates
 * a new ID. Members running earlier releases are skipped, so a cluster receives its ID during a
 * rolling update. A running node never changes its cluster ID.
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
    List<Address> byAge =
        StreamSupport.stream(Cluster.get(system).state().getMembers().spliterator(), false)
            .filter(member -> member.status().equals(MemberStatus.up()))
            .sorted(Member.ageOrdering())
            .map(Member::address)
            .toList();
    var unused =
        queryInOrder(byAge.iterator())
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

  /**
   * Queries the members for the cluster ID, oldest first. Completes with an empty string if the
   * member that chooses the ID has not chosen it yet.
   */
  private CompletionStage<String> queryInOrder(Iterator<Address> members) {
    if (!members.hasNext()) {
      return CompletableFuture.completedFuture("");
    }
    Address member = members.next();
    if (member.equals(Cluster.get(system).selfMember().address())) {
      String inherited = decider.inheritedClusterId();
      return CompletableFuture.completedFuture(
          inherited.isEmpty() ? UUID.randomUUID().toString() : inherited);
    }
    return exchange.ask(member, null).thenCompose(reply -> idOrNext(reply, members));
  }

  private CompletionStage<String> idOrNext(Introduced reply, Iterator<Address> members) {
    String id = reply.clusterId();
    if (id == null) {
      return queryInOrder(members);
    }
    // A non-member replies with the ID of its previous cluster, which must be ignored.
    return CompletableFuture.completedFuture(Boolean.TRUE.equals(reply.member()) ? id : "");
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
