package io.actormesh.runtime.client.limit;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.telemetry.LimitStats;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.PerCallerRateLimiter;
import io.actormesh.throttle.Work;
import io.actormesh.throttle.stream.RateLimit;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Flow;
import org.jspecify.annotations.Nullable;

/**
 * The byte rate limit ({@code throttle.byte-rate}) on the traffic between one caller and a service.
 * Message sizes are known only after the transfer, so a caller can exceed the limit and drive its
 * token balance negative. Its subsequent calls are rejected until the balance has recovered. This
 * class is thread-safe.
 */
public final class CallerBytes {

  /** The name of the limit in the configuration and in metrics. */
  public static final String NAME = "throttle.byte-rate";

  private final PerCallerRateLimiter rates;
  private final LimitStats stats;
  private final int caller;
  private final boolean shadow;
  private final Ticker ticker;

  /**
   * Creates the limiter for one caller.
   *
   * @param caller the hash that identifies the caller; see {@code CallOptions.flow}
   * @param shadow whether the limit is in shadow mode, in which rejections are counted but not
   *     enforced
   */
  public CallerBytes(
      PerCallerRateLimiter rates, LimitStats stats, int caller, boolean shadow, Ticker ticker) {
    this.rates = rates;
    this.stats = stats;
    this.caller = caller;
    this.shadow = shadow;
    this.ticker = ticker;
  }

  private record Bytes(@Override int flow, @Override long cost) implements Work {}

  /** Returns null if the request is admitted, or otherwise a rejection with a retry-after delay. */
  public @Nullable Refused tryAcquire(Priority priority) {
    if (!(rates.tryAcquire(new Bytes(caller, 0), ticker.nowNanos()) instanceof Refused rejection)) {
      return null;
    }
    if (shadow) {
      stats.recordShadowRejection(priority);
      return null;
    }
    stats.recordRejection(priority);
    return rejection;
  }

  /** Charges the given number of transferred bytes to the caller. */
  public void charge(long bytes) {
    long now = ticker.nowNanos();
    // In shadow mode, a caller that is over the limit keeps sending. Those bytes are not charged,
    // because its token balance would otherwise decrease without bound.
    if (!shadow || rates.tryAcquire(new Bytes(caller, 0), now).admitted()) {
      rates.charge(new Bytes(caller, bytes), now);
    }
  }

  /** Returns a flow that delays stream elements while the caller is over the limit. */
  public <T> Flow<T, T, NotUsed> pace() {
    return shadow ? Flow.create() : RateLimit.flow(rates, caller, any -> 0, ticker::nowNanos);
  }

  /**
   * Wraps a codec so that the size of every encoded or decoded element is charged to the caller.
   */
  public ElementCodec counting(ElementCodec codec) {
    return new CountingCodec(codec, this);
  }

  private record CountingCodec(ElementCodec codec, CallerBytes bytes) implements ElementCodec {

    @Override
    public ByteBuf encode(Object element, ByteBufAllocator allocator, int maxBytes) {
      ByteBuf encoded = codec.encode(element, allocator, maxBytes);
      bytes.charge(encoded.readableBytes());
      return encoded;
    }

    @Override
    public Object decode(ByteBuf encoded) {
      bytes.charge(encoded.readableBytes());
      return codec.decode(encoded);
    }
  }

  /** Returns the caller's remaining quota in bytes. */
  public RemainingQuota remainingQuota() {
    return RemainingQuota.of(rates, caller, ticker.nowNanos());
  }
}
