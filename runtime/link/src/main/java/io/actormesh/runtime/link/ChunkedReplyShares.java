package io.actormesh.runtime.link;

import io.actormesh.throttle.share.Claimant;
import io.actormesh.throttle.share.Share;
import io.actormesh.throttle.share.SharedLimit;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Divides the memory for a connection's unsent large replies among the operations. A burst of them
 * would otherwise close the connection, and fail the calls of all services. A reply is charged on
 * the thread that encodes it, because replies also accumulate while the event loop is delayed.
 * Thread-safe.
 */
final class ChunkedReplyShares {
  private record Held(Share share, int bytes) {}

  private final LinkContext context;
  private final SharedLimit limit;
  private final Map<Long, Held> byCall = new ConcurrentHashMap<>();

  ChunkedReplyShares(LinkContext context) {
    this.context = context;
    // The connection is closed at twice the setting.
    this.limit =
        new SharedLimit(
            "link.max-unsent-replies",
            2 * context.unsentReplyBytes(),
            true,
            context.observer()::onLimitHeld);
  }

  /** Charges a reply until {@link #onWritten}. Returns null on success, or the call's failure. */
  @Nullable Refusal tryAcquire(ServerCall call, int bytes) {
    Claimant claimant = claimant(call.key());
    Share share = limit.tryAcquire(claimant, bytes, 0);
    if (share == null) {
      // Below the setting itself, any reply is sent unless it would close the connection.
      long maxUsed = Math.max(0, Math.min(context.unsentReplyBytes(), limit.limit() - bytes));
      share = limit.tryAcquireOversized(claimant, bytes, maxUsed);
    }
    if (share != null) {
      byCall.put(call.id(), new Held(share, bytes));
      return null;
    }
    return Refusal.of(
            RefusalReason.REPLY_TOO_LARGE,
            "The reply of "
                + bytes
                + " bytes was dropped, because "
                + limit.used()
                + " bytes of replies are waiting to be sent"
                + limit.reportRejection(context.ticker().nowNanos()))
        .withLimit(limit.name(), context.unsentReplyBytes());
  }

  void onWritten(long id) {
    Held held = byCall.remove(id);
    if (held != null) {
      held.share().release(held.bytes());
    }
  }

  /** Returns whether an operation has a significant part of the unsent replies. */
  boolean isHeldBy(OperationKey key) {
    return limit.used() > 0 && !limit.isBystander(claimant(key), 0);
  }

  private static Claimant claimant(OperationKey key) {
    return Claimant.of(key.service(), key.operation(), null);
  }
}
