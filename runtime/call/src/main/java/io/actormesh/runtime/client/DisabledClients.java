package io.actormesh.runtime.client;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.jetbrains.annotations.ApiStatus;

/**
 * Creates clients that have no side effects. They are passed to a behavior that is started only to
 * read its configuration.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class DisabledClients {

  private DisabledClients() {}

  /**
   * Returns a client whose asynchronous methods fail without being run. Methods that derive a
   * client return the same instance, and the remaining methods are delegated to {@code client}.
   *
   * @param ignoreRef the result of the methods that return an {@link ActorRef}
   */
  public static <T> T of(Class<? super T> type, T client, ActorRef<?> ignoreRef) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          Class<?> result = method.getReturnType();
          if (CompletionStage.class.isAssignableFrom(result)) {
            return failedCall();
          }
          if (result == type || result == ActorRef.class) {
            return result == type ? proxy : ignoreRef;
          }
          try {
            return method.invoke(client, arguments);
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        };
    @SuppressWarnings("unchecked") // T is the interface with its type arguments.
    T disabled = (T) Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
    return disabled;
  }

  /** Returns the result of a call through a disabled client. */
  public static <T> MeshFuture<T> failedCall() {
    MeshFuture<T> call = new MeshFuture<>(Runnable::run);
    call.completeExceptionally(
        new IllegalStateException(
            "The call was not sent, because this behavior was started only to read its persistence"
                + " configuration. No action is required"));
    return call;
  }
}
