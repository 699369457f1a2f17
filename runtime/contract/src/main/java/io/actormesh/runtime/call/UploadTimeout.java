package io.actormesh.runtime.call;

import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;

/**
 * The rule by which the progress of a request stream postpones the deadline of its call.
 *
 * @param timeoutNanos the time that remains whenever the service requests or receives an element
 * @param maxExtensionNanos the maximum time by which the original deadline can be postponed
 * @param paced whether the caller fails a stalled stream itself, in which case the deadline does
 *     not run while the service waits for an element
 * @hidden
 */
@ApiStatus.Internal
public record UploadTimeout(long timeoutNanos, long maxExtensionNanos, boolean paced) {

  /** The upper bound of both times, which keeps their sums from overflowing. */
  public static final long MAX_NANOS = TimeUnit.DAYS.toNanos(365);

  /** The rule of a deadline that limits the whole call. */
  public static final UploadTimeout FIXED = new UploadTimeout(0, 0, false);

  /** The rule of a parent that keeps its own deadline, but does not limit its nested uploads. */
  public static final UploadTimeout UNLIMITED = new UploadTimeout(0, MAX_NANOS, false);

  public UploadTimeout {
    timeoutNanos = Math.max(0, Math.min(timeoutNanos, MAX_NANOS));
    maxExtensionNanos = Math.max(0, Math.min(maxExtensionNanos, MAX_NANOS));
  }

  public boolean isFixed() {
    return maxExtensionNanos == 0;
  }
}
