package io.actormesh.runtime.admin;

import io.actormesh.membership.registry.ControlMessage;
import io.actormesh.membership.registry.PeerActors;
import io.actormesh.runtime.telemetry.CallHistory;
import io.actormesh.runtime.telemetry.CallInterval;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Collects the {@link CallHistory} of all nodes. The names of the message classes are part of the
 * wire format.
 */
public final class TrafficHistories {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final CallHistory local;
  private final Supplier<List<PeerNode>> peers;
  private final PeerActors<Ask> nodes;

  record Ask(String service, ActorRef<Report> replyTo) implements ControlMessage {}

  record Report(List<CallInterval> intervals) implements ControlMessage {}

  /**
   * Starts the actor that reports this node's history to its peers. Must be called only once per
   * actor system.
   */
  public TrafficHistories(
      ActorSystem<?> system, CallHistory local, Supplier<List<PeerNode>> peers) {
    this.local = local;
    this.peers = peers;
    this.nodes =
        PeerActors.serve(
            system,
            "actormesh-traffic-history",
            ask -> ask.replyTo().tell(new Report(local.intervals(ask.service()))));
  }

  /** Collects the calls to a service, or to all if it is empty, from the nodes that respond. */
  public CompletionStage<TrafficHistoryPage> collect(String service) {
    Queue<List<CallInterval>> reports =
        new ConcurrentLinkedQueue<>(List.of(local.intervals(service)));
    Queue<String> missing = new ConcurrentLinkedQueue<>();
    CompletionStage<Boolean> all = CompletableFuture.completedStage(true);
    for (PeerNode peer : peers.get()) {
      if (peer.reachable()) {
        CompletionStage<Boolean> answered =
            nodes
                .at(peer.address())
                .<Report>ask(replyTo -> new Ask(service, replyTo), TIMEOUT)
                .thenApply(report -> reports.add(report.intervals()))
                .exceptionally(failure -> missing.add(peer.name()));
        all = all.thenCompose(unused -> answered);
      } else {
        missing.add(peer.name());
      }
    }
    return all.thenApply(
        unused -> TrafficHistoryPage.of(List.copyOf(reports), missing.stream().sorted().toList()));
  }
}
