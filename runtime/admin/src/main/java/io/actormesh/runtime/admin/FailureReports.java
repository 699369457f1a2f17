package io.actormesh.runtime.admin;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.actormesh.membership.registry.ControlMessage;
import io.actormesh.membership.registry.PeerActor;
import io.actormesh.membership.registry.PeerActors;
import io.actormesh.runtime.stream.HttpThreads;
import io.actormesh.runtime.telemetry.FailedCalls.Sum;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Collects recently failed calls from all nodes. Each node reports its failures through an actor
 * that has the same path on every node. The names of the message classes are part of the wire
 * format.
 */
public final class FailureReports {

  /** The maximum time to wait for a peer's reply. It is shorter than typical client timeouts. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final String NAME = "actormesh-failures";

  private final LocalFailures local;
  private final Supplier<List<PeerNode>> peers;
  private final PeerActors<Ask> nodes;

  /** A request for one part; see {@link LocalFailures#report}. */
  record Ask(ActorRef<Report> replyTo, FailureFilter filter, String after)
      implements ControlMessage {}

  /** One part of a node's failures. */
  record Report(List<FailureReport> failures, List<Sum> counts) implements ControlMessage {}

  private FailureReports(
      ActorSystem<?> system, LocalFailures local, Supplier<List<PeerNode>> peers) {
    this.local = local;
    this.peers = peers;
    this.nodes = new PeerActors<>(system, NAME);
  }

  /**
   * Starts the actor that reports this node's failures to its peers. Must be called only once per
   * actor system.
   *
   * @param peers supplies the other current members of the mesh
   */
  public static FailureReports start(
      ActorSystem<?> system, LocalFailures local, Supplier<List<PeerNode>> peers) {
    var unused = system.systemActorOf(behavior(local), NAME, HttpThreads.ADMIN.selector());
    return new FailureReports(system, local, peers);
  }

  private static Behavior<Ask> behavior(LocalFailures local) {
    return Behaviors.receiveMessage(
        ask -> {
          ask.replyTo().tell(local.report(ask.filter(), ask.after()));
          return Behaviors.same();
        });
  }

  /** Collects the failures of all nodes that respond in time. */
  public CompletionStage<RecentFailuresPage> collect(FailureFilter filter) {
    CompletionStage<RecentFailuresPage> all =
        read(after -> completedStage(local.report(filter, after)), "");
    for (PeerNode peer : peers.get()) {
      all = all.thenCombine(ask(peer, filter), RecentFailuresPage::plus);
    }
    return all;
  }

  private CompletionStage<RecentFailuresPage> ask(PeerNode peer, FailureFilter filter) {
    RecentFailuresPage missing = RecentFailuresPage.of(List.of(), List.of(), List.of(peer.name()));
    if (!peer.reachable()) {
      return completedStage(missing);
    }
    PeerActor<Ask> actor = nodes.at(peer.address());
    return read(after -> actor.ask(replyTo -> new Ask(replyTo, filter, after), TIMEOUT), "")
        .exceptionally(failure -> missing);
  }

  /** Reads the parts of one node that follow the given key. */
  static CompletionStage<RecentFailuresPage> read(
      Function<String, CompletionStage<Report>> parts, String after) {
    return parts
        .apply(after)
        .thenCompose(
            report -> {
              List<Sum> counts = report.counts();
              var part = RecentFailuresPage.of(counts, report.failures(), List.of());
              return counts.size() < LocalFailures.MAX_COUNTS
                  ? completedStage(part)
                  : read(parts, counts.get(counts.size() - 1).key()).thenApply(part::plus);
            });
  }
}
