package io.actormesh.runtime.client;

import io.actormesh.router.cluster.Explanation;
import io.actormesh.router.resilience.Hedger;
import io.actormesh.runtime.policy.OperationPolicy;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The hedging state of a node. It is used only for calls whose policy sets {@code hedge-after}.
 * Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class Hedging {

  private record Key(String service, String operation) {}

  private final ClientEnvironment environment;
  private final Map<Key, HedgedOperation> operations = new ConcurrentHashMap<>();

  public Hedging(ClientEnvironment environment) {
    this.environment = environment;
  }

  /** Starts the hedge delay of an attempt that is about to be sent, if it can be hedged. */
  public <C> void arm(CallAttempt<C> attempt) {
    Call<C> call = attempt.call();
    HedgeRace<C> earlier = call.race;
    // A rerouted call can still be hedged, because its earlier attempts caused no load.
    if (call.history.retries() > 0 || (earlier != null && earlier.hasHedged())) {
      return;
    }
    HedgeExclusion exclusion = HedgeExclusion.of(call, attempt.endpoint().isRemoteCluster());
    if (exclusion == null) {
      new HedgeRace<>(attempt, operation(call.target, call.operation()), environment).start();
    } else if (call.history.attempts() == 1) {
      // The operation names of an external service are unbounded, so they share one entry.
      String name = exclusion == HedgeExclusion.EXTERNAL ? "*" : call.operation();
      operation(call.target, name).recordExcluded(exclusion);
    }
  }

  private HedgedOperation operation(OperationTarget<?> target, String name) {
    Key key = new Key(target.key().service(), name);
    HedgedOperation existing = operations.get(key);
    if (existing != null) {
      return existing;
    }
    Hedger hedger = new Hedger(target.retries(), environment.node().timers().nowNanos());
    return operations.computeIfAbsent(
        key, unused -> new HedgedOperation(key.service(), name, hedger));
  }

  /** Returns a snapshot of the counters of each operation that was called with hedging enabled. */
  List<HedgeSnapshot> stats() {
    return operations.values().stream().map(HedgedOperation::snapshot).toList();
  }

  /**
   * Returns the explanation with a description of how the call would be hedged.
   *
   * @param exclusion the reason why the call cannot be hedged, or null
   * @param hedgesLeft the number of hedges that the retry budget currently allows
   */
  public CallExplanation explain(
      CallExplanation call,
      OperationPolicy policy,
      @Nullable HedgeExclusion exclusion,
      long hedgesLeft) {
    if (policy.hedgePercentile() == 0) {
      return call;
    }
    if (exclusion != null) {
      return call.withHedging("The call is not hedged, because " + exclusion.reason + ".");
    }
    HedgedOperation operation = operations.get(new Key(call.service(), call.operation()));
    Hedger hedger = operation == null ? null : operation.hedger;
    return call.withHedging(
        describeDelay(hedger, policy.hedgePercentile())
            + describeObstacle(hedger, call.route(), hedgesLeft));
  }

  private static String describeDelay(@Nullable Hedger hedger, double percentile) {
    String name = "p" + BigDecimal.valueOf(percentile).stripTrailingZeros().toPlainString();
    long delayNanos = hedger == null ? Hedger.NO_DELAY : hedger.delayNanos(percentile);
    return delayNanos == Hedger.NO_DELAY
        ? String.format(
            Locale.ROOT,
            "The call is not hedged until this node has measured the operation's %s latency from"
                + " %d calls.",
            name,
            Hedger.minSamples(percentile))
        : String.format(
            Locale.ROOT,
            "The call is also sent to another endpoint if it has no reply after %.1f ms (%s).",
            delayNanos / 1e6,
            name);
  }

  private String describeObstacle(@Nullable Hedger hedger, Explanation route, long hedgesLeft) {
    if (hedger != null && hedger.isPaused(environment.node().timers().nowNanos())) {
      return " Hedging is currently paused, because the service is overloaded.";
    }
    if (route.candidates().stream().filter(each -> each.excluded().isEmpty()).count() < 2) {
      return " No other endpoint can currently receive a hedge.";
    }
    return hedgesLeft > 0
        ? " Hedges left in the retry budget: " + hedgesLeft + "."
        : " The retry budget currently allows no hedges.";
  }
}
