package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import io.actormesh.router.LocalInstance;
import io.actormesh.router.NodeDecision;
import io.actormesh.router.RoutedCall;
import java.util.Optional;

/**
 * The innermost level of locality, which prefers an instance in this JVM. It passes a call to the
 * outer levels if the local instance would delay it, or if it exceeds the {@link NodeShare}. Those
 * levels balance across all endpoints, including the local ones.
 *
 * <p>A call leaves the node if it would queue for more than 0.25 ms plus 0.06 ms per open call, or
 * if the instance has two more open calls than twice the average of the others and their typical
 * latencies add up to 10 ms. It also leaves if the instance has failed one of its last 6 to 19
 * calls, depending on their rate, or if an open call or each of the last two sequential calls has
 * exceeded both 5 ms and ten times its operation's typical latency.
 *
 * <p>In the {@code nearest} mode, the preference applies only if this node belongs to the first
 * level.
 *
 * <p>The constants were tuned with {@code ReplicasTest}.
 */
final class NodeLocalityPicker implements Picker {
  /** The queueing delay that outweighs the latency of a remote call. */
  private static final long MAX_QUEUEING_NANOS = 250_000;

  /** The CPU time that a remote call adds on both nodes. A queue of cheaper calls stays local. */
  private static final long REMOTE_CALL_NANOS = 60_000;

  /** The total service time of an instance's open calls below which they are never a burst. */
  private static final long MIN_BURST_NANOS = 10_000_000;

  private static final int MIN_BURST_CALLS = 2;

  private final CandidateEndpoints local;
  private final Adaptive algorithm;
  private final Picker inner;
  private final Picker outer;
  private final NodeShare share;

  NodeLocalityPicker(
      CandidateEndpoints local, CandidateEndpoints all, Adaptive algorithm, Picker outer) {
    this.local = local;
    this.algorithm = algorithm;
    this.inner = new FallbackPicker(algorithm.newPicker(local), local);
    this.outer = outer;
    this.share = new NodeShare(local, all);
  }

  @Override
  public Optional<Endpoint> pick(RoutedCall call) {
    LocalInstance any = local.get(0).load().localInstance();
    if (any != null && !any.isPreferred()) {
      return outer.pick(call);
    }
    Endpoint endpoint = local.size() == 1 ? local.get(0) : inner.pick(call).orElse(local.get(0));
    NodeDecision decision = decide(endpoint, call);
    call.onNodeDecision(decision);
    return decision == NodeDecision.LOCAL ? endpoint.picked() : outer.pick(call);
  }

  private NodeDecision decide(Endpoint endpoint, RoutedCall call) {
    LocalInstance instance = endpoint.load().localInstance();
    if (instance == null || !local.accepts(endpoint, call)) {
      return NodeDecision.UNAVAILABLE;
    }
    // The work of a stream happens after its call, so the load of the instance does not show it.
    if (call.hasStreams()) {
      return NodeDecision.STREAM;
    }
    long now = call.nowNanos();
    share.recordDemand(instance, now);
    if (algorithm.isPenalized(endpoint, now)) {
      return NodeDecision.PENALIZED;
    }
    // A penalty requires replies from other nodes, and the estimates below require local replies.
    if (instance.hasStraggler()) {
      return NodeDecision.STRAGGLER;
    }
    if (instance.queueingNanos(now) > MAX_QUEUEING_NANOS + REMOTE_CALL_NANOS * instance.calls()) {
      return NodeDecision.QUEUEING;
    }
    return hasBurst(instance) ? NodeDecision.BURST : share.decide();
  }

  /** Detects calls that may queue behind the instance, such as in a thread or connection pool. */
  private boolean hasBurst(LocalInstance instance) {
    int calls = instance.calls();
    return calls * instance.serviceNanos() >= MIN_BURST_NANOS
        && calls >= MIN_BURST_CALLS + (int) (2 * share.remoteCalls());
  }

  @Override
  public double score(Endpoint endpoint, RoutedCall call) {
    return outer.score(endpoint, call);
  }

  @Override
  public boolean isOutsideSubset(Endpoint endpoint, RoutedCall call) {
    return !endpoint.info().local() && outer.isOutsideSubset(endpoint, call);
  }
}
