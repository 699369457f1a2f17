package io.actormesh.runtime.replay;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Detects the reuse of a step's name for different content. The delivery's {@link RetryState} keeps
 * the refused request. A redelivery therefore refuses that request even if it omits the first one,
 * whose outcome the request would otherwise receive.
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
    if (earlier == null && !hasRefusedAny(scope, stepId, call)) {
      return completedFuture(Optional.empty());
    }
    CompletionStage<String> own = hashOf(call);
    return own.thenCombine(
        earlier == null ? own : hashOf(earlier),
        (hash, earlierHash) ->
            check(scope, stepId, call, hash, !hash.equals(earlierHash), !claimed));
  }

  /** Returns the reason why a call that has just been identified must not be sent, if any. */
  static Optional<String> check(DeliveryScope scope, ScopedCall call) {
    if (call.implicit || (call.step == null && call.explicitKey == null)) {
      return Optional.empty();
    }
    ScopedCall first = call.firstWithName;
    String step = call.target + " " + call.key;
    return first == null && !hasRefusedAny(scope, step, call)
        ? Optional.empty()
        : check(
            scope,
            step,
            call,
            call.content.hashText(),
            first != null && !first.content.hash().equals(call.content.hash()),
            first != null && !TargetCalls.isSame(call, first));
  }

  private static Optional<String> check(
      DeliveryScope scope,
      String step,
      ScopedCall call,
      String content,
      boolean differs,
      boolean refused) {
    String name = nameOf(call);
    String text =
        (name == null ? "The idempotency key" : "The step '" + name + "'")
            + " was already used for a different message in this delivery. Use a different one for each call.";
    List<RefusedReuse> earlier = scope.attempt().retry().reuses();
    RefusedReuse own = RefusedReuse.of(scope.id(), step, content);
    if (differs
        || earlier.contains(own)
        || earlier.contains(RetryMarks.unversioned(name, step, content))) {
      scope.retry().addReuses(List.of(own));
      // The refusal of a service reaches the handler's node only as the message of a failure.
      return Optional.of(scope.parent() == null ? text : RetryMarks.withReuse(text, own));
    }
    // If an equal request were recorded, a redelivery would refuse the first call too.
    return refused ? Optional.of(text) : Optional.empty();
  }

  /** Returns whether an earlier attempt has refused any request of a step. */
  private static boolean hasRefusedAny(DeliveryScope scope, String step, ScopedCall call) {
    List<RefusedReuse> earlier = scope.attempt().retry().reuses();
    if (earlier.isEmpty()) {
      return false;
    }
    int own = RefusedReuse.of(scope.id(), step, "").step();
    int unversioned = RetryMarks.unversioned(nameOf(call), step, "").step();
    return earlier.stream().anyMatch(each -> each.step() == own || each.step() == unversioned);
  }

  private static @Nullable String nameOf(ScopedCall call) {
    return call.explicitKey == null ? call.step : null;
  }

  private static CompletionStage<String> hashOf(ScopedCall call) {
    var body = call.streamedBody;
    String hash = call.content.hashText();
    return body == null ? completedFuture(hash) : body.get().thenApply(hash::concat);
  }
}
