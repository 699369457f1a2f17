package io.actormesh.runtime.client.layer;

import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.client.CallReport;
import io.actormesh.runtime.client.Outcome;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.tap.CallTap;
import io.actormesh.runtime.tap.OpenTap;
import io.actormesh.runtime.tap.TapFilter;
import io.actormesh.runtime.tap.TappedCall;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A publisher that sends completed calls to the open taps. This class is thread-safe. */
final class CallTapPublisher {

  private final CallTap tap;
  private final String node;
  private final CallJson json = new CallJson();

  /**
   * Creates a publisher.
   *
   * @param node the name of this node
   */
  CallTapPublisher(CallTap tap, String node) {
    this.tap = tap;
    this.node = node;
  }

  /** Returns whether any tap is open. */
  public boolean hasOpenTaps() {
    return !tap.open().isEmpty();
  }

  public void publish(Call<?> call, @Nullable MeshFailure failure, long nowNanos) {
    String outcome = failure == null ? TapFilter.OK : failure.code().code();
    for (OpenTap openTap : tap.open()) {
      if (openTap.tryReserve(
          call.target.key().service(), call.target.key().operation(), call.caller, outcome)) {
        openTap.add(toTappedCall(call, outcome, openTap, nowNanos));
      }
    }
  }

  private TappedCall toTappedCall(Call<?> call, String outcome, OpenTap open, long nowNanos) {
    CallReport report = new CallReport();
    call.report(report);
    String endpoint = report.endpoint();
    Outcome callOutcome = call.outcome();
    Object reply = callOutcome == null ? null : callOutcome.reply();
    return new TappedCall(
        tap.nowMillis(),
        node,
        call.caller,
        call.identity == null ? "" : call.identity,
        call.target.key().service(),
        call.target.key().operation(),
        outcome,
        endpoint == null ? "" : endpoint,
        report.attempts(),
        (nowNanos - call.startedNanos) / 1000,
        report.queuedMicros(),
        report.servedMicros(),
        call.trace == null ? "" : call.trace.traceId(),
        call.baggage.redacted(),
        open.body(() -> serializeOrDescribe(() -> json.message(call))),
        reply == null
            ? ""
            : open.body(() -> serializeOrDescribe(() -> json.tappedReply(call, reply))),
        call.entityKey() == null ? "" : call.entityKey());
  }

  private static String serializeOrDescribe(Supplier<byte[]> serializer) {
    try {
      return new String(serializer.get(), StandardCharsets.UTF_8);
    } catch (RuntimeException e) {
      // For example, streams and replies that only the service can decode have no JSON form.
      return "(not shown: " + e.getMessage() + ")";
    }
  }
}
