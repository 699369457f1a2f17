package io.actormesh.runtime.replay;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Describes the reuse of a step's name for different content. The text marks the refused request,
 * and is stored as the delivery's error. A redelivery therefore refuses that request even if it
 * omits the first one, whose outcome the request would otherwise receive.
 */
public final class ReusedNames {
  private static final String ALREADY_USED =
      " was already used for a different message in this delivery. Use a different one for each call.";

  private ReusedNames() {}

  /**
   * Returns the reason why a stored step must not run, if any. Streamed bodies are read only after
   * a name has been reused.
   *
   * @param claimed the result of {@link DeliveryScope#tryClaimStep}
   */
  public static CompletionStage<Optional<String>> check(
      DeliveryAttempt attempt, String stepId, ScopedCall call, boolean claimed) {
    ScopedCall earlier = call.earlier;
    if (earlier == null && !attempt.lastError().contains(describe(call))) {
      return completedFuture(Optional.empty());
    }
    CompletionStage<String> own = hashOf(call);
    return own.thenCombine(
        earlier == null ? own : hashOf(earlier),
        (hash, earlierHash) ->
            check(attempt, call, mark(stepId, hash), !hash.equals(earlierHash), !claimed));
  }

  /** Returns the reason why a call that has just been identified must not be sent, if any. */
  static Optional<String> check(DeliveryAttempt attempt, ScopedCall call) {
    if (call.step == null && call.explicitKey == null) {
      return Optional.empty();
    }
    ScopedCall first = call.firstWithName;
    boolean differs = first != null && !first.content.hash().equals(call.content.hash());
    return first == null && !attempt.lastError().contains(describe(call))
        ? Optional.empty()
        : check(
            attempt,
            call,
            mark(call.target + " " + call.key, call.content.hashText()),
            differs,
            first != null && !TargetCalls.isSame(call, first));
  }

  private static Optional<String> check(
      DeliveryAttempt attempt, ScopedCall call, String mark, boolean differs, boolean refused) {
    String text = describe(call);
    if (differs || attempt.lastError().contains(mark)) {
      return Optional.of(text + mark);
    }
    // With the mark of an equal request, a redelivery would refuse the first call too.
    return refused ? Optional.of(text) : Optional.empty();
  }

  private static String describe(ScopedCall call) {
    return (call.explicitKey == null ? "The step '" + call.step + "'" : "The idempotency key")
        + ALREADY_USED;
  }

  private static CompletionStage<String> hashOf(ScopedCall call) {
    var body = call.streamedBody;
    String hash = call.content.hashText();
    return body == null ? completedFuture(hash) : body.get().thenApply(hash::concat);
  }

  private static String mark(String step, String content) {
    return " [request " + DerivedIds.of(step, content).toString().substring(0, 8) + "]";
  }
}
