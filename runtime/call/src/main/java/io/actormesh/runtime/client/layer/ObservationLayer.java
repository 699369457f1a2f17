package io.actormesh.runtime.client.layer;

import io.actormesh.runtime.call.NestedCalls;
import io.actormesh.runtime.call.OverloadPropagation;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.client.CallLayer;
import io.actormesh.runtime.client.Outcome;
import io.actormesh.runtime.client.diagnostics.FailedCall;
import io.actormesh.runtime.client.diagnostics.RecentFailures;
import io.actormesh.runtime.failure.Attempt;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.tap.CallTap;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.EdgeStats;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The layer that records completed calls in metrics, recent failures and live taps. If a call fails
 * because of overload, this layer also records that the parent call's operation has an overloaded
 * dependency. It also maintains the {@link NestedCalls} of the parent call.
 *
 * <p>Per-endpoint statistics are updated by each attempt. This layer updates them only for calls
 * that fail without any attempt.
 */
final class ObservationLayer implements CallLayer {

  private final Ticker ticker;
  private final OverloadPropagation overloadPropagation;
  private final RecentFailures failures;
  private final CallTapPublisher tapPublisher;

  ObservationLayer(
      Ticker ticker,
      OverloadPropagation overloadPropagation,
      RecentFailures failures,
      CallTap tap,
      String node) {
    this.tapPublisher = new CallTapPublisher(tap, node);
    this.ticker = ticker;
    this.overloadPropagation = overloadPropagation;
    this.failures = failures;
  }

  @Override
  public void enter(Call<?> call, NextLayer next) {
    NestedCalls siblings = siblingsOf(call);
    if (siblings != null) {
      call.nestedEntry =
          siblings.onStarted(call.target.key().service(), call.operation(), call.startedNanos);
    }
    next.forward(call);
  }

  private static @Nullable NestedCalls siblingsOf(Call<?> call) {
    return call.parentContext == null ? null : call.parentContext.nestedCalls();
  }

  @Override
  public void leave(Call<?> call) {
    Outcome outcome = call.outcome();
    MeshFailure failure = outcome == null ? null : outcome.failure();
    NestedCalls siblings = siblingsOf(call);
    if (siblings != null && call.nestedEntry != null) {
      // The parent does not wait for a call that it has canceled.
      siblings.onCompleted(
          call.nestedEntry,
          failure == null || failure.code() == FailureCode.CANCELLED
              ? null
              : failure.code().code());
    }
    if (tapPublisher.hasOpenTaps()) {
      tapPublisher.publish(call, failure, ticker.nowNanos());
    }
    if (call.history.attempts() > 1) {
      countRetried(call);
    }
    if (failure == null || call.returnsToBuffer(failure.started())) {
      return;
    }
    call.target.stats().recordFailure(call.caller, failure.code());
    sampleFailure(call, failure);
    if (call.history.attempts() == 0) {
      countUnsent(call, failure.code());
    }
    if (failure.code() == FailureCode.OVERLOADED && call.parentContext != null) {
      long now = ticker.nowNanos();
      overloadPropagation
          .of(call.parentContext.service(), call.parentContext.operation())
          .onDownstreamOverload(call.target.overload().latestCut(now), now);
    }
  }

  private void sampleFailure(Call<?> call, MeshFailure failure) {
    long now = ticker.nowNanos();
    String service = call.target.key().service();
    long suppressed = failures.trySample(service, failure.code(), now);
    if (suppressed >= 0) {
      String traceId = call.trace == null ? "" : call.trace.traceId();
      long elapsed = now - call.startedNanos;
      failures.add(
          service,
          new FailedCall(
              now,
              call.caller,
              elapsed,
              traceId,
              failure.detail(),
              failure.advice(),
              failure instanceof DeadlineExceeded expired ? expired.phase() : null,
              suppressed));
    }
  }

  /** Counts the failed attempts that were retried. The last attempt counts as the call. */
  private static void countRetried(Call<?> call) {
    List<Attempt> failed = call.history.failed();
    int retried = Math.min(failed.size(), call.history.attempts() - 1);
    failed.stream()
        .limit(retried)
        .forEach(
            attempt -> call.target.stats().edge(call.caller, attempt.endpoint()).recordRetried());
  }

  private void countUnsent(Call<?> call, FailureCode code) {
    EdgeStats edge = call.target.stats().edge(call.caller, CallMetrics.NO_ENDPOINT);
    edge.recordStart();
    edge.recordEnd(code, ticker.nowNanos() - call.startedNanos, 0, 0);
  }
}
