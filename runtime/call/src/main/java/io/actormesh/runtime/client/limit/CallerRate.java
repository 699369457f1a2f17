package io.actormesh.runtime.client.limit;

import io.actormesh.throttle.PerCallerRateLimiter;
import io.actormesh.throttle.Rate;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A per-caller rate limit for one service. This class is thread-safe. */
public final class CallerRate {

  private static final Duration SECOND = Duration.ofSeconds(1);

  /**
   * An effectively unlimited rate. It applies to threads that are still using the limiter after the
   * limit has been disabled.
   */
  private static final Rate UNLIMITED = Rate.perSecond(SECOND.toNanos());

  private final String name;
  private final LongSupplier perSecond;
  private final LongSupplier burstSize;
  private final long startNanos;
  private final AtomicReference<@Nullable PerCallerRateLimiter> limiter = new AtomicReference<>();
  private volatile Rate rate = UNLIMITED;

  /**
   * Creates a rate limit that tracks the current policy.
   *
   * @param perSecond supplies the permits per second, or 0 for no limit
   * @param burstSize supplies the burst size, or 0 for one second's worth of permits
   */
  public CallerRate(String name, LongSupplier perSecond, LongSupplier burstSize, long nowNanos) {
    this.name = name;
    this.perSecond = perSecond;
    this.burstSize = burstSize;
    this.startNanos = nowNanos;
  }

  /** Returns the limiter, or null if the limit is disabled. */
  public @Nullable PerCallerRateLimiter current() {
    if (perSecond.getAsLong() == 0) {
      return null;
    }
    if (limiter.get() == null) {
      // The limiter is created lazily, because it uses about 0.5 MB of memory.
      limiter.compareAndSet(null, new PerCallerRateLimiter(name, this::rate, startNanos));
    }
    return limiter.get();
  }

  private Rate rate() {
    long permits = perSecond.getAsLong();
    if (permits == 0) {
      return UNLIMITED;
    }
    long configuredBurst = burstSize.getAsLong();
    long burst = configuredBurst == 0 ? permits : configuredBurst;
    Rate cached = rate;
    if (cached.permits() != permits || cached.burst() != burst) {
      cached = new Rate(permits, SECOND, burst);
      rate = cached;
    }
    return cached;
  }
}
