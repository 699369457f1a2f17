package io.actormesh.runtime.replay;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The facts that the failed attempts to deliver an event leave for the next attempt. They are
 * stored with the event's failure. A handler's side changes them through a {@link RetryRecorder}.
 *
 * @param started whether any failed attempt may have taken effect
 * @param tenure the tenure in which all failures were recorded, or {@link #NO_TENURE} if there is
 *     no such tenure
 * @param notBefore the time before which a partner's {@code Retry-After} forbids the work, or the
 *     epoch
 * @param group the name of the work that has failed, or an empty string. Failures of one group
 *     share a backoff
 * @param stuck whether no retry can succeed without a new release or an operator
 * @param effectCall the identity of the only call of a workflow's action that may have taken effect
 *     in the failed attempts; 0 if none is known, and -1 if there are several. It is not sent to
 *     other nodes
 * @param call the call that has caused or directly preceded the last failure, or null
 * @param reuses the requests that were refused because another request had used their name, latest
 *     first
 * @param reevaluate whether an operator has requested that {@code call} be evaluated again
 */
public record RetryState(
    boolean started,
    long tenure,
    Instant notBefore,
    String group,
    boolean stuck,
    long effectCall,
    @Nullable FailedCall call,
    List<RefusedReuse> reuses,
    boolean reevaluate) {
  /** The tenure that equals no node's current tenure. */
  public static final long NO_TENURE = 0;

  /**
   * The tenure of the attempts in a lane, on any node, for as long as no claim of their event has
   * expired. Each attempt has a stored claim, so the recorded failures are all earlier attempts.
   */
  public static final long LANE_TENURE = 1;

  public static final int MAX_GROUP_LENGTH = 300;
  public static final int MAX_REUSES = 32;

  /** The state of an event without a recorded failure. */
  public static final RetryState INITIAL =
      new RetryState(false, NO_TENURE, Instant.EPOCH, "", false, 0, null, List.of(), false);

  /** The state after a failure of which nothing is known. */
  public static final RetryState UNKNOWN = INITIAL.afterUnknownFailure();

  public RetryState {
    group = group.substring(0, Math.min(group.length(), MAX_GROUP_LENGTH));
    reuses = reuses.stream().distinct().limit(MAX_REUSES).toList();
  }

  /** Returns the state after one more failure, of which nothing is known. */
  public RetryState afterUnknownFailure() {
    return new RetryState(
        true,
        NO_TENURE,
        reevaluate ? Instant.EPOCH : notBefore,
        group,
        false,
        effectCall,
        null,
        reuses,
        false);
  }

  /** Returns the state after an operator has requested a reevaluation. */
  public RetryState reevaluated() {
    return new RetryState(started, tenure, notBefore, group, stuck, effectCall, call, reuses, true);
  }
}
