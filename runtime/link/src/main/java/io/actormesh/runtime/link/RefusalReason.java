package io.actormesh.runtime.link;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Started;

/**
 * The reason why the serving node rejected or failed a call. Each reason has a fixed code on the
 * wire.
 */
public enum RefusalReason {
  UNKNOWN_SERVICE(1, FailureCode.NO_ROUTE, Started.NO),
  UNKNOWN_OPERATION(2, FailureCode.UNKNOWN_OPERATION, Started.NO),
  INCOMPATIBLE(3, FailureCode.INCOMPATIBLE, Started.NO),
  QUEUE_FULL(4, FailureCode.QUEUE_FULL, Started.NO),
  BYTES_FULL(5, FailureCode.QUEUE_FULL, Started.NO),
  DRAINING(6, FailureCode.DRAINING, Started.NO),
  /** The instance has stopped or is being replaced. The call was not started. */
  INSTANCE_GONE(7, FailureCode.NO_ROUTE, Started.NO),
  /** The deadline expired while the call was queued. The call was not started. */
  EXPIRED(8, FailureCode.DEADLINE, Started.NO),
  /** The deadline expired while the call was running. */
  UNANSWERED(9, FailureCode.DEADLINE, Started.YES),
  /** The application code threw an exception. */
  FAILED(10, FailureCode.SERVICE_FAILED, Started.YES),
  /** The instance stopped without replying. */
  STOPPED(11, FailureCode.SERVICE_STOPPED, Started.YES),
  UNHANDLED(12, FailureCode.UNHANDLED, Started.YES),
  NOT_READABLE(13, FailureCode.NOT_READABLE, Started.NO),
  REPLY_NOT_SERIALIZABLE(14, FailureCode.REPLY_NOT_SERIALIZABLE, Started.YES),
  REPLY_TOO_LARGE(15, FailureCode.REPLY_TOO_LARGE, Started.YES),
  TOO_LARGE(16, FailureCode.TOO_LARGE, Started.NO),
  /** The caller canceled the call while it was still queued, so it will not run. */
  RECALLED(17, FailureCode.CANCELLED, Started.NO),
  INTERNAL(18, FailureCode.INTERNAL, Started.MAYBE),
  /** The instance has reached its maximum number of open streams. */
  TOO_MANY_STREAMS(19, FailureCode.TOO_MANY_STREAMS, Started.NO),
  /** The instance is shedding load, although its queue is not full. */
  OVERLOADED(20, FailureCode.OVERLOADED, Started.NO),
  /** The caller is not authorized to call the operation. */
  FORBIDDEN(21, FailureCode.FORBIDDEN, Started.NO),
  /** The caller exceeded a rate limit or a per-caller concurrency limit. */
  RATE_LIMIT(22, FailureCode.RATE_LIMIT, Started.NO),
  /** The serving node has reached a per-node in-flight limit that all callers share. */
  IN_FLIGHT_LIMIT(23, FailureCode.CALLER_LIMIT, Started.NO),
  /** The call to a keyed service has a missing or invalid key. */
  BAD_KEY(24, FailureCode.BAD_REQUEST, Started.NO),
  /**
   * The entity failed because its state could not be loaded or persisted. The call may have
   * started.
   */
  STATE_FAILED(25, FailureCode.STATE_UNAVAILABLE, Started.MAYBE),
  /** The entity's state could not be loaded or persisted. The call was not started. */
  STATE_UNAVAILABLE(26, FailureCode.STATE_UNAVAILABLE, Started.NO),
  /** The idempotency key belongs to a different message. */
  IDEMPOTENCY_KEY_REUSED(27, FailureCode.IDEMPOTENCY_KEY_REUSED, Started.NO),
  /** The outcome of an earlier call with the same idempotency key is unknown. */
  IDEMPOTENCY_KEY_IN_USE(28, FailureCode.IDEMPOTENCY_KEY_IN_USE, Started.MAYBE),
  /** An earlier call with the same idempotency key took effect, but has no stored reply. */
  REPLY_LOST(29, FailureCode.REPLY_LOST, Started.YES),
  /** A view could not answer the service's query. */
  VIEW_UNAVAILABLE(30, FailureCode.VIEW_UNAVAILABLE, Started.YES),
  /** The service's query timed out while it waited for a view to apply events. */
  VIEW_BEHIND(31, FailureCode.VIEW_BEHIND, Started.YES),
  /** The service has passed an invalid value to a view's query or to a nested call. */
  BAD_QUERY(32, FailureCode.BAD_REQUEST, Started.YES),
  /** The application's security framework has denied the caller's user while the handler ran. */
  DENIED(33, FailureCode.FORBIDDEN, Started.YES);

  private static final RefusalReason[] BY_NUMBER = new RefusalReason[34];

  static {
    for (RefusalReason reason : values()) {
      BY_NUMBER[reason.number] = reason;
    }
  }

  private final int number;
  private final FailureCode code;
  private final Started started;

  RefusalReason(int number, FailureCode code, Started started) {
    this.number = number;
    this.code = code;
    this.started = started;
  }

  /** Returns the code that represents this reason on the wire. */
  public int number() {
    return number;
  }

  /** Returns the failure code reported to the caller if no other endpoint serves the call. */
  public FailureCode code() {
    return code;
  }

  /** Returns whether the instance had started processing the call. */
  public Started started() {
    return started;
  }

  /**
   * Returns the reason with the given wire code, or {@link #INTERNAL} for an unknown code from a
   * newer peer.
   */
  public static RefusalReason ofNumber(int number) {
    boolean known = number > 0 && number < BY_NUMBER.length;
    return known ? BY_NUMBER[number] : INTERNAL;
  }
}
