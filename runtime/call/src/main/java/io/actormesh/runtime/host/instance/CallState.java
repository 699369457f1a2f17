package io.actormesh.runtime.host.instance;

/**
 * The states of a hosted call. The possible transitions are:
 *
 * <ul>
 *   <li>from {@code QUEUED} to {@code REJECTED}, {@code CANCELLED}, {@code EXPIRED} or {@code
 *       STARTED}
 *   <li>from {@code STARTED} to {@code COMPLETED}, {@code OVERDUE} or {@code FAILED}
 *   <li>from {@code OVERDUE} to {@code FAILED}
 * </ul>
 *
 * <p>Each transition is a single compare-and-set, so exactly one of several racing threads
 * succeeds.
 */
public enum CallState {
  /** The call is waiting in the queue and holds its payload. */
  QUEUED,
  /** The call was removed from the queue without running, so its caller can retry it elsewhere. */
  REJECTED,
  /** The caller canceled the call while it was queued. The call did not run. */
  CANCELLED,
  /**
   * The deadline passed while the call was queued, or too little time remained for a reply. The
   * call did not run.
   */
  EXPIRED,
  /** The instance has claimed the call and started to process it. */
  STARTED,
  /** The service has replied, or has finished running a one-way call. */
  COMPLETED,
  /**
   * The service did not reply before the deadline. The caller has stopped waiting, but the service
   * is still processing the call, so the call keeps its permit.
   */
  OVERDUE,
  /** The call started, but terminated without a reply to the caller. */
  FAILED
}
