package io.actormesh.runtime.replay;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Detects the reuse of a step's name for different content. The delivery's error gets the {@link
 * ReuseMark} of the refused request. A redelivery therefore refuses that request even if it omits
 * the first one, whose outcome the request would otherwise receive.
 */
public final class ReusedNames {
  private ReusedNames() {}

  /**
   * Returns the reason why a stored step must not run, if any. Streamed bodies are read only after
   * a name has been reused.
   *
   * @param claimed the result of {@link DeliveryScope#tryClaimStep}
   */
  public static CompletionStage<Optional<String>> check(
      DeliveryScope scope, String stepId, ScopedCall call, boolean claimed) {
    ScopedCall earlier = call.earlier;
    ReuseMark mark = markOf(scope, stepId, call);
    String lastError = scope.attempt().lastError();
    if (earlier == null && !mark.isIn(lastError)) {
      return completedFuture(Optional.empty());
    }
    CompletionStage<String> own = hashOf(call);
    return own.thenCombine(
        earlier == null ? own : hashOf(earlier),
        (hash, earlierHash) -> check(lastError, mark, hash, !hash.equals(earlierHash), !claimed));
  }

  /** Returns the reason why a call that has just been identified must not be sent, if any. */
  static Optional<String> check(DeliveryScope scope, ScopedCall call) {
    if (call.implicit || (call.step == null && call.explicitKey == null)) {
      return Optional.empty();
    }
    ScopedCall first = call.firstWithName;
    ReuseMark mark = markOf(scope, call.target + " " + call.key, call);
    String lastError = scope.attempt().lastError();
    return first == null && !mark.isIn(lastError)
        ? Optional.empty()
        : check(
            lastError,
            mark,
            call.content.hashText(),
            first != null && !first.content.hash().equals(call.content.hash()),
            first != null && !TargetCalls.isSame(call, first));
  }

  private static Optional<String> check(
      String lastError, ReuseMark mark, String content, boolean differs, boolean refused) {
    String text = mark.refusal();
    if (differs || mark.isIn(lastError, content)) {
      return Optional.of(text + mark.token(content));
    }
    // With the mark of an equal request, a redelivery would refuse the first call too.
    return refused ? Optional.of(text) : Optional.empty();
  }

  private static ReuseMark markOf(DeliveryScope scope, String step, ScopedCall call) {
    return new ReuseMark(scope.id(), step, call.explicitKey == null ? call.step : null);
  }

  private static CompletionStage<String> hashOf(ScopedCall call) {
    var body = call.streamedBody;
    String hash = call.content.hashText();
    return body == null ? completedFuture(hash) : body.get().thenApply(hash::concat);
  }
}
