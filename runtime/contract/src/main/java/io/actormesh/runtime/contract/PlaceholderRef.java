package io.actormesh.runtime.contract;

import java.lang.reflect.Proxy;
import org.apache.pekko.actor.typed.ActorRef;
import org.jetbrains.annotations.ApiStatus;

/**
 * A reply reference for a message that is created before its call has started. The serving node
 * replaces it, so no message is ever sent to it.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class PlaceholderRef {

  /** The placeholder. It supports only the methods of {@code Object}. */
  public static final ActorRef<?> INSTANCE =
      (ActorRef<?>)
          Proxy.newProxyInstance(
              ActorRef.class.getClassLoader(),
              new Class<?>[] {ActorRef.class},
              (proxy, method, arguments) ->
                  switch (method.getName()) {
                    case "toString" -> "ActorRef[placeholder]";
                    case "hashCode" -> System.identityHashCode(proxy);
                    case "equals" -> arguments != null && proxy == arguments[0];
                    case "narrow", "unsafeUpcast" -> proxy;
                    default ->
                        throw new UnsupportedOperationException(
                            "The reply reference cannot be used before the call has started");
                  });

  private PlaceholderRef() {}
}
