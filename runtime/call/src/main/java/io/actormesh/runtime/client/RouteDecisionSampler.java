package io.actormesh.runtime.client;

import io.actormesh.router.cluster.Explanation;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.failure.Decision;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A sampler that captures the routing decision for failed calls. To keep failing a call cheap under
 * overload, at most one decision is captured every 50 ms. This class is thread-safe.
 */
final class RouteDecisionSampler {

  private static final long SAMPLE_INTERVAL_NANOS = 50_000_000;
  private static final int MAX_CANDIDATES = 16;

  private final Ticker ticker;
  private final AtomicLong lastSampleNanos;

  RouteDecisionSampler(Ticker ticker) {
    this.ticker = ticker;
    this.lastSampleNanos = new AtomicLong(ticker.nowNanos() - SAMPLE_INTERVAL_NANOS);
  }

  /**
   * Returns the routing decision for a call that is about to fail, or null if another decision was
   * captured within the sampling interval.
   */
  @Nullable Decision of(Call<?> call) {
    long now = ticker.nowNanos();
    long previous = lastSampleNanos.get();
    if (now - previous < SAMPLE_INTERVAL_NANOS || !lastSampleNanos.compareAndSet(previous, now)) {
      return null;
    }
    return of(call.target.route().explain(call));
  }

  /** Converts a routing explanation to the summary that is attached to a failure. */
  static Decision of(Explanation route) {
    List<String> candidates =
        route.candidates().stream()
            .limit(MAX_CANDIDATES)
            .map(RouteDecisionSampler::describe)
            .toList();
    return new Decision(
        route.because(), route.rule(), route.panic(), candidates, route.candidates().size());
  }

  private static String describe(Explanation.Candidate candidate) {
    String state =
        candidate.excluded().isEmpty()
            ? Math.round(candidate.calls()) + " calls in flight" + score(candidate.score())
            : candidate.excluded();
    return candidate.endpoint() + ": " + state;
  }

  private static String score(double score) {
    return Double.isNaN(score) ? "" : ", score " + CallExplanation.rounded(score);
  }
}
