package io.actormesh.runtime.call;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;

/**
 * Propagates overload to callers several hops upstream. If an operation fails within one second
 * after an overloaded downstream service rejected one of its calls, the operation reports the
 * downstream overload level in its replies. The operation's callers can then shed calls that would
 * fail anyway. An operation that succeeds despite the rejection reports no level and keeps
 * receiving calls.
 *
 * <p>Each node has one instance. This class is thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class OverloadPropagation {

  private static final long LEVEL_TTL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ConcurrentMap<String, Operation> operations = new ConcurrentHashMap<>();

  /**
   * The downstream overload state of one operation hosted on this node.
   *
   * @hidden
   */
  public static final class Operation {

    private volatile int observedLevel;
    private volatile long observedNanos;
    private volatile int reportedLevel;
    private volatile long reportedNanos;

    /**
     * Records that a call made on behalf of this operation was rejected because of overload.
     *
     * @param level the overload level from the downstream service's load reports
     */
    public void onDownstreamOverload(int level, long nowNanos) {
      // Keep the highest level observed within the last second.
      if (level >= observedLevel || nowNanos - observedNanos > LEVEL_TTL_NANOS) {
        observedLevel = level;
        observedNanos = nowNanos;
      }
    }

    /** Records that a call to this operation failed or returned an error reply. */
    public void onFailure(long nowNanos) {
      if (observedLevel > 0 && nowNanos - observedNanos <= LEVEL_TTL_NANOS) {
        reportedNanos = nowNanos;
        reportedLevel = observedLevel;
      }
    }

    /** Returns whether this operation has no downstream overload level to report. */
    public boolean hasNothingToReport() {
      return reportedLevel == 0;
    }

    /** Returns the overload level to report in this operation's replies, or 0 if there is none. */
    public int level(long nowNanos) {
      int current = reportedLevel;
      if (current > 0 && nowNanos - reportedNanos > LEVEL_TTL_NANOS) {
        reportedLevel = 0;
        return 0;
      }
      return current;
    }
  }

  /** Returns the state of the given operation. Repeated calls return the same object. */
  public Operation of(String service, String operation) {
    String path = service + '/' + operation;
    Operation existing = operations.get(path);
    return existing == null ? operations.computeIfAbsent(path, any -> new Operation()) : existing;
  }
}
