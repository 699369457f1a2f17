package io.actormesh.router.balance;

import io.actormesh.router.AttemptResult;
import io.actormesh.router.Endpoint;

/**
 * A peak EWMA balancer, which samples a few endpoints and picks the lowest score {@code latency *
 * (outstandingCalls / weight + utilization + 1)}. A failure is recorded as a very slow reply.
 *
 * <p>Based on the balancer of the same name in Finagle and Linkerd.
 */
public final class PeakEwma implements Balancer {

  /** The name of this balancer in the configuration. */
  public static final String NAME = "peak-ewma";

  private final int choices;

  /**
   * Creates a balancer.
   *
   * @param choices the number of endpoints to compare for each pick, at least 2
   */
  public PeakEwma(int choices) {
    this.choices = choices;
  }

  @Override
  public String scoreDescription() {
    return "expected latency in ns * (outstanding calls + utilization + 1)";
  }

  @Override
  public Picker newPicker(CandidateEndpoints candidates) {
    return new PowerOfChoicesPicker(
        candidates,
        choices,
        (endpoint, call) ->
            endpoint.load().latencyNanos(call.nowNanos()) * (candidates.load(endpoint, call) + 1));
  }

  @Override
  public void onAttemptCompleted(
      Endpoint endpoint,
      AttemptResult result,
      long latencyNanos,
      long retryAfterNanos,
      long nowNanos) {
    switch (result) {
      case ANSWERED -> endpoint.load().answered(latencyNanos, nowNanos);
      case OVERLOADED, FAILED, LOST ->
          endpoint.load().failed(latencyNanos, retryAfterNanos, nowNanos);
      case UNKNOWN -> {}
    }
  }
}
