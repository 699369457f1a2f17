package io.actormesh.runtime.replay;

import java.util.List;

/**
 * The facts about one attempt of a workflow's action.
 *
 * @param calls the calls in the order of their starts
 * @param ownIo whether the action has read its idempotency key without passing it to a call that
 *     can have an effect, so that it may have an effect of its own
 */
public record ActionEffects(List<Entry> calls, boolean ownIo) {

  /** The result of {@link #effectCall} if no call is known to be in doubt. */
  public static final long NO_CALL = 0;

  /** The result of {@link #effectCall} if the answer to no single call can rule out an effect. */
  public static final long ANY_CALL = -1;

  /**
   * A call and its effect so far.
   *
   * @param id a positive number that is the same for this call in every attempt
   */
  public record Entry(long id, CallEffect effect) {}

  public ActionEffects {
    calls = List.copyOf(calls);
  }

  public boolean has(CallEffect effect) {
    return calls.stream().anyMatch(call -> call.effect() == effect);
  }

  public boolean has(long id, CallEffect effect) {
    return calls.contains(new Entry(id, effect));
  }

  /**
   * Returns the ID of the only call that may have taken effect in this or an earlier attempt.
   *
   * @param earlier the result for the earlier attempts
   */
  public long effectCall(long earlier) {
    long only = ownIo ? ANY_CALL : earlier;
    for (Entry call : calls) {
      if (call.effect() == CallEffect.SUCCEEDED) {
        return ANY_CALL;
      }
      if (call.effect() == CallEffect.UNKNOWN) {
        only = either(only, call.id());
      }
    }
    return only;
  }

  /** Combines two results of {@link #effectCall}. */
  public static long either(long first, long second) {
    return first == NO_CALL || first == second ? second : second == NO_CALL ? first : ANY_CALL;
  }
}
