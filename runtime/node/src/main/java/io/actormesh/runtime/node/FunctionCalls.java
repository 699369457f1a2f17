package io.actormesh.runtime.node;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.host.instance.ExceptionLog;
import io.actormesh.runtime.host.instance.HostedCall;
import io.actormesh.runtime.host.refusal.RelayedFailures;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.japi.function.Function2;
import org.jspecify.annotations.Nullable;

/** Runs the functions of {@link ServiceHandlers}, so that a failure affects only its own call. */
final class FunctionCalls {

  private static final ExceptionLog LOG = new ExceptionLog(Ticker.system());

  private FunctionCalls() {}

  /** Returns the stage of a function, or a failed stage if the function throws or returns null. */
  static <R> CompletionStage<? extends R> invoke(
      Callable<? extends CompletionStage<? extends R>> function) {
    try {
      return requireNonNull(function.call(), "The function returned null (expected: a stage)");
    } catch (Exception | StackOverflowError | LinkageError | AssertionError thrown) {
      return CompletableFuture.failedFuture(thrown);
    }
  }

  /** Runs the function of a one-way message, whose call stays open until its stage completes. */
  static <M> void consume(
      String target,
      M message,
      ServiceClients clients,
      Function2<M, ServiceClients, ? extends CompletionStage<?>> handler) {
    HostedCall<?> call = callOf(message);
    MeshRequest request = call == null ? MeshRequest.none() : MeshRequest.ofMessage(message);
    keepOpen(target, call, () -> handler.apply(message, clients.forRequest(request)));
  }

  /** Returns the call of the message that this thread is handling, or null if it has none. */
  static @Nullable HostedCall<?> callOf(Object message) {
    WorkScope scope = WorkScope.current();
    return scope != null && scope.originOf(message) instanceof HostedCall<?> hosted ? hosted : null;
  }

  /** Ends a one-way call when the stage of its work completes, and logs a failure. */
  static void keepOpen(
      String target, @Nullable HostedCall<?> call, Callable<? extends CompletionStage<?>> work) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    if (call != null) {
      call.setPendingReply(ended);
    }
    var unused =
        FunctionCalls.<Object>invoke(work)
            .whenComplete(
                (value, failure) -> {
                  if (failure != null) {
                    Throwable cause = RelayedFailures.unwrap(failure);
                    LOG.log("A call to " + target + " failed", cause);
                    if (call != null) {
                      call.failOneWay(cause);
                    }
                  }
                  ended.complete(null);
                  if (call != null) {
                    call.completeOneWay();
                  }
                });
  }
}
