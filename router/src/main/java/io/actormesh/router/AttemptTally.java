package io.actormesh.router;

import java.util.concurrent.atomic.AtomicLong;
import org.jetbrains.annotations.ApiStatus;

/**
 * Exponentially decaying counts of an endpoint's recent attempts, successes and latencies. Any
 * thread may record an attempt, at the cost of one or two atomic additions. Only one thread at a
 * time may aggregate and read the counts.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class AttemptTally {

  private static final int FRACTION_BITS = 8;
  private static final long RECENT_REPLY_NANOS = 2_000_000_000;

  // This field packs the reply count (high 32 bits) and the attempt count (low 32 bits), so that
  // both are updated atomically.
  private final AtomicLong pendingCounts = new AtomicLong();
  private final AtomicLong pendingLogLatencySum = new AtomicLong();

  private double attempts;
  private double answered;
  private double logLatencySum;
  private double silentAttempts;
  private int silentTurns;
  private long firstReplyNanos;
  private volatile long lastReplyNanos;
  private volatile boolean hasReplied;
  private volatile long lastOverloadNanos;

  /** Records an attempt that received a reply. */
  public void answered(long latencyNanos) {
    pendingCounts.getAndAdd(1L << 32 | 1);
    pendingLogLatencySum.getAndAdd(log2(latencyNanos));
  }

  /** Records an attempt that was rejected because of overload. */
  public void overloaded(long nowNanos) {
    failed();
    lastOverloadNanos = nowNanos;
  }

  /** Returns whether the endpoint has both replied and shed load in the last 2 seconds. */
  public boolean isShedding(long nowNanos) {
    long last = lastOverloadNanos;
    return last != 0 && nowNanos - last < RECENT_REPLY_NANOS && answering(nowNanos);
  }

  /** Records an attempt that failed. */
  public void failed() {
    pendingCounts.getAndAdd(1);
  }

  /**
   * Ends the current measurement interval. Multiplies the totals by {@code decay} and adds the
   * counts that were recorded during the interval.
   *
   * @param decay the factor by which the previous totals are multiplied, from 0 to 1
   * @return whether the resulting number of attempts is at least 1
   */
  public boolean turn(double decay, long nowNanos) {
    long counts = pendingCounts.getAndSet(0);
    long newReplies = counts >>> 32;
    long newAttempts = counts & 0xffff_ffffL;
    attempts = attempts * decay + newAttempts;
    answered = answered * decay + newReplies;
    logLatencySum = logLatencySum * decay + pendingLogLatencySum.getAndSet(0);
    if (newReplies > 0) {
      firstReplyNanos = hasReplied ? firstReplyNanos : nowNanos;
      silentTurns = 0;
      silentAttempts = 0;
      lastReplyNanos = nowNanos;
      hasReplied = true;
    } else if (newAttempts > 0) {
      silentTurns++;
      silentAttempts += newAttempts;
    }
    return attempts >= 1;
  }

  /** Resets all counts to zero. */
  public void clear() {
    pendingCounts.set(0);
    pendingLogLatencySum.set(0);
    attempts = 0;
    answered = 0;
    logLatencySum = 0;
    silentAttempts = 0;
    silentTurns = 0;
  }

  /**
   * Returns whether the endpoint has replied to a call in the last 2 seconds. May be called from
   * any thread.
   */
  public boolean answering(long nowNanos) {
    return hasReplied && nowNanos - lastReplyNanos < RECENT_REPLY_NANOS;
  }

  /**
   * Returns whether at least {@code nanos} nanoseconds have passed since the endpoint's first
   * reply.
   */
  public boolean answersSince(long nanos, long nowNanos) {
    return hasReplied && nowNanos - firstReplyNanos >= nanos;
  }

  /** Returns the number of recent attempts. The weight of older attempts decays exponentially. */
  public double attempts() {
    return attempts;
  }

  /**
   * Returns the number of recent attempts that received a reply. The weight of older attempts
   * decays exponentially.
   */
  public double answered() {
    return answered;
  }

  /**
   * Returns the number of measurement intervals since the endpoint's last reply. Intervals without
   * attempts are not counted.
   */
  public int silentTurns() {
    return silentTurns;
  }

  /**
   * Returns the number of attempts since the last measurement interval in which the endpoint
   * replied.
   */
  public double silentAttempts() {
    return silentAttempts;
  }

  /**
   * Returns whether the endpoint replied during the most recent measurement interval in which it
   * was called.
   */
  public boolean answersNow() {
    return answered > 0 && silentTurns == 0;
  }

  /**
   * Returns the geometric mean of the reply latencies, accurate to 10%. The geometric mean is
   * barely affected by a single very slow reply.
   */
  public double latencyNanos() {
    return answered == 0 ? 0 : Math.pow(2, logLatencySum / answered / (1 << FRACTION_BITS));
  }

  /**
   * Approximates the base-2 logarithm in fixed point, using the exponent and the leading mantissa
   * bits of the number as a {@code double}.
   */
  private static long log2(long number) {
    long bits = Double.doubleToRawLongBits(Math.max(1.0, (double) number));
    return (bits >>> (52 - FRACTION_BITS)) - ((long) Double.MAX_EXPONENT << FRACTION_BITS);
  }
}
