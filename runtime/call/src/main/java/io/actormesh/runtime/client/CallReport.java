package io.actormesh.runtime.client;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.failure.Attempt;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The attempts, endpoint and timings of a completed call. The report is populated once, before the
 * call's future completes, and must be read only afterward. This class is not thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class CallReport {

  private int attempts;
  private List<Attempt> failed = List.of();
  private @Nullable Priority priority;
  private @Nullable String endpoint;
  private int queuedMicros;
  private int servedMicros;
  boolean replayed;

  void fill(
      Priority callPriority,
      int attemptCount,
      List<Attempt> failures,
      @Nullable String lastEndpoint,
      int queued,
      int served) {
    priority = callPriority;
    attempts = attemptCount;
    failed = failures;
    endpoint = lastEndpoint;
    queuedMicros = queued;
    servedMicros = served;
  }

  /** Returns the priority of the call, or null if the call was never made. */
  public @Nullable Priority priority() {
    return priority;
  }

  /** Returns the number of attempts that were sent. */
  public int attempts() {
    return attempts;
  }

  /** Returns the failed attempts in chronological order. */
  public List<Attempt> failed() {
    return failed;
  }

  /** Returns the endpoint of the last attempt, or null if no attempt was sent. */
  public @Nullable String endpoint() {
    return endpoint;
  }

  /**
   * Returns the time in microseconds that the last attempt was queued on the serving node, or 0 if
   * that node did not report it.
   */
  public int queuedMicros() {
    return queuedMicros;
  }

  /**
   * Returns the time in microseconds that the serving node took to process the last attempt, or 0
   * if that node did not report it.
   */
  public int servedMicros() {
    return servedMicros;
  }

  /** Returns whether the reply is that of an earlier call with the same idempotency key. */
  public boolean replayed() {
    return replayed;
  }
}
