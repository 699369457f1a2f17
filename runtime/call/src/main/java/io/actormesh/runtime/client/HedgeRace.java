package io.actormesh.runtime.client;

import static io.actormesh.runtime.tracing.SpanAttributes.HEDGE_SKIPPED;
import static io.actormesh.runtime.tracing.SpanAttributes.HEDGE_WON;

import io.actormesh.router.AttemptResult;
import io.actormesh.router.Endpoint;
import io.actormesh.router.resilience.Failover;
import io.actormesh.router.resilience.Hedger;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.failure.FailureCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * The concurrent attempts of one call: a primary attempt and its hedges. The first reply completes
 * the call, and the other attempts are then canceled.
 *
 * <p>While the race is open, only the holder of this object's lock writes the call's {@link
 * AttemptHistory}. At most one failure is passed to the retry logic, and that closes the race. No
 * attempt is sent or canceled under the lock, because a local link may run application code.
 *
 * <ul>
 *   <li>A losing attempt that has started counts for its endpoint as usual. One that was still
 *       queued is no failure, but the balancer records an overtaken attempt as slow.
 *   <li>A skipped hedge is reconsidered at doubling intervals. A failed hedge stops further hedges,
 *       but does not fail the call while another attempt is in flight.
 *   <li>If the primary attempt fails, the call waits for its hedge only if the failure permits a
 *       retry. Rerouted calls are hedged, but retries and mirrored copies are not.
 *   <li>A hedge stays in the cluster and the routing group of the primary attempt, regardless of
 *       {@code fallback}. With consistent hashing, it goes to the key's next endpoint.
 *   <li>The call takes one permit from caller limits and quotas and is mirrored once, but {@code
 *       throttle.byte-rate} and the serving node count each attempt. An injected delay precedes the
 *       primary attempt, so it is neither hedged nor measured.
 * </ul>
 */
final class HedgeRace<C> {

  private final Call<C> call;
  private final CallAttempt<C> primary;
  private final HedgedOperation operation;
  private final ClientEnvironment environment;
  private final List<CallAttempt<C>> inFlight = new ArrayList<>(2);
  private @Nullable Future<?> timer;
  private @Nullable CallAttempt<C> winner;
  private long delayNanos;
  private int skips;
  private boolean hedged;
  private boolean failed;
  private boolean closed;

  HedgeRace(CallAttempt<C> primary, HedgedOperation operation, ClientEnvironment environment) {
    this.call = primary.call();
    this.primary = primary;
    this.operation = operation;
    this.environment = environment;
  }

  synchronized void start() {
    inFlight.add(primary);
    primary.race = this;
    call.race = this;
    delayNanos = operation.hedger.delayNanos(call.policy.hedgePercentile());
    if (delayNanos != Hedger.NO_DELAY) {
      scheduleHedge(primary.startedNanos());
    }
  }

  synchronized boolean hasHedged() {
    return hedged;
  }

  private void scheduleHedge(long now) {
    long waitNanos = Hedger.nextDelayNanos(delayNanos, skips);
    if (call.history.hasAttemptsLeft(call.policy) && waitNanos < call.deadlineNanos - now) {
      timer = environment.node().hedgeTimer().schedule(waitNanos, this::onDelayElapsed);
    }
  }

  private void onDelayElapsed() {
    CallAttempt<C> hedge = startHedge();
    if (hedge != null) {
      hedge.send();
    }
  }

  private synchronized @Nullable CallAttempt<C> startHedge() {
    // After a failure, the remaining attempts are reserved for retries.
    if (closed || failed || call.isCompleted()) {
      return null;
    }
    long now = environment.node().timers().nowNanos();
    call.preparePick(now);
    inFlight.forEach(attempt -> call.history.markTried(attempt.endpoint()));
    Endpoint endpoint = VersionFilter.pickHedge(call, primary.endpoint()).orElse(null);
    Hedger.Verdict verdict =
        operation.hedger.decide(
            endpoint, call.deadlineNanos - now, call.service.retryBudget(), now);
    if (endpoint == null || verdict != Hedger.Verdict.SEND) {
      recordSkipped(verdict);
      scheduleHedge(now);
      return null;
    }
    CallAttempt<C> hedge = newAttempt(endpoint);
    if (hedge == null || !hedge.startAsHedge(this)) {
      return null;
    }
    hedged = true;
    inFlight.add(hedge);
    operation.sent.increment();
    scheduleHedge(now);
    return hedge;
  }

  private @Nullable CallAttempt<C> newAttempt(Endpoint endpoint) {
    try {
      if (!endpoint.info().local()) {
        call.encode(endpoint, environment.encoding().buffers());
      }
    } catch (CodecException e) {
      // The primary attempt is local or has another format, so it can still succeed.
      recordSkipped(Hedger.Verdict.NO_ENDPOINT);
      return null;
    }
    return new CallAttempt<>(
        call, endpoint, environment.routing().links().apply(endpoint), environment.node().timers());
  }

  private void recordSkipped(Hedger.Verdict reason) {
    if (skips++ == 0) {
      operation.recordSkipped(reason);
      if (call.span != null) {
        call.span.span().set(HEDGE_SKIPPED, CallSpan.lowerCase(reason));
      }
    }
  }

  /**
   * Records the result of an attempt. Returns whether the attempt was dropped because this race
   * canceled it, which is not a failure.
   */
  synchronized boolean recordResult(
      CallAttempt<C> attempt, @Nullable AttemptFailure failure, long now) {
    AttemptResult result = failure == null ? AttemptResult.ANSWERED : failure.result();
    if (result == AttemptResult.OVERLOADED || call.target.overload().latestCut(now) > 0) {
      operation.hedger.recordOverload(now);
    }
    FailureCode code = failure == null ? null : failure.code();
    if (!closed && (result == AttemptResult.ANSWERED || code == FailureCode.DEADLINE)) {
      operation.hedger.recordLatency(now - primary.startedNanos(), call.policy.hedgePercentile());
    }
    if (result == AttemptResult.ANSWERED) {
      inFlight.remove(attempt);
      recordReply(attempt);
    } else if (code == FailureCode.CANCELLED && (winner != null || attempt != primary)) {
      operation.canceled.increment();
      // A hedge that started after the winner is not a latency sample for its endpoint.
      if (winner != null && attempt.attempt() < winner.attempt()) {
        call.target.route().onOvertaken(attempt.endpoint(), now - attempt.startedNanos(), now);
      }
      return true;
    }
    return false;
  }

  private void recordReply(CallAttempt<C> attempt) {
    if (closed) {
      return;
    }
    close();
    winner = attempt;
    call.current = attempt;
    if (attempt != primary) {
      operation.won.increment();
    }
    if (hedged && call.span != null) {
      call.span.span().set(HEDGE_WON, attempt != primary);
    }
  }

  /**
   * Handles a failed attempt. Returns false if the retry logic must decide, which is the case if no
   * other attempt is in flight, or if the failure would also have ended a call without hedging.
   */
  synchronized boolean absorbFailure(CallAttempt<C> attempt, AttemptFailure failure) {
    inFlight.remove(attempt);
    if (closed) {
      return true;
    }
    long now = environment.node().timers().nowNanos();
    if (!inFlight.isEmpty() && (attempt != primary || isRetryable(failure))) {
      failed = true;
      call.history.recordFailure(attempt, failure, now);
      return true;
    }
    close();
    call.current = attempt;
    inFlight.forEach(hedge -> call.history.recordAbandoned(hedge, now));
    return false;
  }

  private boolean isRetryable(AttemptFailure failure) {
    boolean retryFailures = call.policy.retry().failures();
    return Failover.decide(failure.evidence(), 1, call.policy.maxAttempts(), true, retryFailures)
        != Failover.Verdict.FAIL;
  }

  /** Cancels the attempts that are still in flight. Called when the call has completed. */
  void cancelLosers() {
    List<CallAttempt<C>> losers;
    synchronized (this) {
      close();
      losers = hedged ? List.copyOf(inFlight) : List.of();
    }
    for (CallAttempt<C> loser : losers) {
      // The probe of an ejected endpoint runs on, because only its result ends or extends the
      // ejection.
      if (!loser.endpoint().ejection().ejected()) {
        loser.recall();
      }
    }
  }

  private void close() {
    closed = true;
    if (timer != null) {
      var unused = timer.cancel(false);
      timer = null;
    }
  }
}
