package io.actormesh.runtime.client;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Started;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Adds context propagation to the results of operations that are not calls, such as view queries.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class ScopedStages {
  /**
   * The result of an operation that ends when the application cancels its future.
   *
   * @hidden
   */
  public static final class Cancelable<T> extends CompletableFuture<T> {}

  private final CallbackLanes lanes;
  private final CallDefaults defaults;

  ScopedStages(CallbackLanes lanes, CallDefaults defaults) {
    this.lanes = lanes;
    this.defaults = defaults;
  }

  /**
   * Returns a client whose stages complete on the caller's callback threads, not on database or
   * Pekko threads. Derived clients behave the same way. A bound client starts no operation after
   * its deadline.
   */
  @SuppressWarnings("unchecked") // T is the interface with its type arguments.
  <T> T wrap(Class<?> type, T client) {
    return (T)
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) ->
                method.getName().equals("equals")
                    ? proxy == arguments[0]
                    : invoke(type, client, method, arguments));
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The proxy returns the future to the application.
  private @Nullable Object invoke(Class<?> type, Object client, Method method, Object[] arguments)
      throws Throwable {
    CallContext parent = defaults.binding().parent();
    if (parent != null
        && CompletionStage.class.isAssignableFrom(method.getReturnType())
        && parent.deadlineNanos() - Ticker.system().nowNanos() <= 0) {
      return CompletableFuture.failedFuture(
          new DeadlineExceeded(
              new FailureDetail(
                  FailureCode.DEADLINE,
                  type.getSimpleName(),
                  method.getName(),
                  "The deadline expired before the operation was started.",
                  List.of(),
                  Started.NO,
                  null,
                  null,
                  null),
              Phase.UNSENT));
    }
    Object result;
    try {
      result = method.invoke(client, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
    if (result instanceof CompletionStage<?> stage) {
      Completions lane = lanes.of(defaults);
      MeshFuture<Object> future = new MeshFuture<>(lane.executor(), defaults.continuation());
      if (stage instanceof Cancelable<?> operation) {
        future.onCancel(() -> operation.cancel(false));
      }
      return relay(
          stage, future, stage.toCompletableFuture().isDone() ? Runnable::run : lane.others);
    }
    return type.isInstance(result) ? wrap(type, result) : result;
  }

  /** Returns a future with the stage's outcome, whose callbacks keep the request that adds them. */
  public static <T> CompletableFuture<T> of(CompletionStage<T> stage) {
    return relay(stage, new MeshFuture<>(Runnable::run), Runnable::run);
  }

  private static <T> CompletableFuture<T> relay(
      CompletionStage<? extends T> stage, MeshFuture<T> future, Executor executor) {
    var unused =
        stage.handleAsync(
            (value, failure) ->
                WorkScope.NONE.call(
                    () ->
                        failure == null
                            ? future.complete(value)
                            : future.completeExceptionally(failure)),
            executor);
    return future;
  }
}
