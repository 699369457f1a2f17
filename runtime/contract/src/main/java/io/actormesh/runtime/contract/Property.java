package io.actormesh.runtime.contract;

import java.lang.reflect.Type;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A named value of a record, class or enum, before its shape is known.
 *
 * @param nullable whether the value may be null even though it has no {@code Nullable} annotation
 */
record Property(String name, Type type, Declaration declaration, boolean nullable) {

  /** Returns whether JSON input may omit this property, whatever its shape. */
  boolean isOptional() {
    return nullable
        || declaration.hasDefault()
        || declaration.annotations().stream()
            .anyMatch(each -> each.annotationType().getSimpleName().equals("Nullable"));
  }

  boolean isActorRef() {
    return ActorRef.class.isAssignableFrom(TypeResolver.rawOf(type));
  }
}
