package io.actormesh.runtime.link;

import io.actormesh.runtime.link.frame.Welcome;
import io.actormesh.runtime.memory.DefaultLimits;
import io.actormesh.throttle.share.LimitHolder;
import io.actormesh.throttle.share.Share;
import io.actormesh.throttle.share.SharedLimit;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Divides the credits and the streams of a connection among the services, operations and keys that
 * it carries. Confined to the event loop.
 */
final class ConnectionShares {
  /** The byte credit above which a window is assumed to be the peer's default. */
  private static final long SMALL_WINDOW_BYTES = 16L << 20;

  private final SharedLimit calls;
  private final SharedLimit bytes;
  private final SharedLimit sentStreams;
  private final SharedLimit receivedStreams;
  private final Map<Long, Share> streamsById = new HashMap<>();
  private SharedLimit lastExceeded;

  ConnectionShares(Welcome window, LinkContext context) {
    Consumer<LimitHolder> holders = context.observer()::onLimitHeld;
    calls =
        new SharedLimit(
            "link.credit.calls",
            window.calls(),
            window.calls() >= DefaultLimits.MIN_CALLS,
            holders);
    bytes =
        new SharedLimit(
            "link.credit.bytes", window.bytes(), window.bytes() > SMALL_WINDOW_BYTES, holders);
    int maxStreams = context.settings().streams().maxStreams();
    boolean isDefault = context.settings().streams().autoMaxStreams();
    sentStreams = new SharedLimit("link.stream.max-open", maxStreams, isDefault, holders);
    receivedStreams = new SharedLimit("link.stream.max-open", maxStreams, isDefault, holders);
    lastExceeded = calls;
  }

  /** Charges the credits of a call. Returns false if they exceed the share of its holders. */
  boolean tryAcquire(OutboundCall call, long nowNanos) {
    call.callShare = calls.tryAcquire(call, 1, nowNanos);
    if (call.callShare == null) {
      lastExceeded = calls;
      return false;
    }
    call.byteShare = bytes.tryAcquire(call, call.payloadBytes, nowNanos);
    if (call.byteShare == null && !bytes.isDefault() && bytes.admits(call, nowNanos)) {
      // The last call may exceed a configured window; see ConnectionCredits.
      call.byteShare = bytes.acquire(call, call.payloadBytes);
    } else if (call.byteShare == null && call.payloadBytes > bytes.limit() / 2) {
      call.byteShare = bytes.tryAcquireOversized(call, call.payloadBytes, bytes.limit() / 2);
    }
    if (call.byteShare == null) {
      lastExceeded = bytes;
      release(call);
      return false;
    }
    return true;
  }

  /** Returns the limit for which {@link #tryAcquire} has last returned false. */
  SharedLimit lastExceeded() {
    return lastExceeded;
  }

  /** Releases the credits of a call, unless it holds none. */
  void release(OutboundCall call) {
    if (call.callShare != null) {
      call.callShare.release(1);
      call.callShare = null;
    }
    if (call.byteShare != null) {
      call.byteShare.release(call.payloadBytes);
      call.byteShare = null;
    }
  }

  /** Returns the rejection for a call that may open no further stream, or null. */
  @Nullable Refusal checkStreams(OutboundCall call, long nowNanos) {
    if (!call.hasStreams()) {
      return null;
    }
    SharedLimit limit = streamLimit(call);
    return limit.admits(call, nowNanos)
        ? null
        : Refusal.of(
                RefusalReason.TOO_MANY_STREAMS,
                "Too many open streams on the connection (link.stream.max-open)"
                    + limit.reportRejection(nowNanos))
            .withLimit(limit.name(), limit.limit());
  }

  /** Charges the streams of a call that has an ID, until {@link #releaseStreams}. */
  void acquireStreams(OutboundCall call) {
    streamsById.put(call.linkId, streamLimit(call).acquire(call, 1));
  }

  void releaseStreams(long id) {
    Share share = streamsById.remove(id);
    if (share != null) {
      share.release(1);
    }
  }

  private SharedLimit streamLimit(OutboundCall call) {
    return call.argument() == null ? receivedStreams : sentStreams;
  }
}
