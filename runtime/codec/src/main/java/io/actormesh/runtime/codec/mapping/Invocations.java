package io.actormesh.runtime.codec.mapping;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Utility methods that call the getters and creators of application classes. */
final class Invocations {
  private Invocations() {}

  static Function<Object, @Nullable Object> reader(Field field) {
    field.trySetAccessible();
    return owner -> {
      try {
        return field.get(owner);
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(field.getName() + " is not accessible", e);
      }
    };
  }

  static Function<Object, @Nullable Object> reader(Method getter) {
    getter.trySetAccessible();
    return owner -> {
      try {
        return getter.invoke(owner);
      } catch (ReflectiveOperationException e) {
        // This message is sent to HTTP clients, and that of the cause could contain a hidden value.
        throw new IllegalStateException(
            getter.getName() + "() threw " + causeOf(e).getClass().getName(), e);
      }
    };
  }

  /** Returns a function that calls a constructor or static method with one parameter. */
  static Function<Object, @Nullable Object> creator(Executable creator) {
    creator.trySetAccessible();
    return argument -> {
      try {
        return creator instanceof Constructor<?> constructor
            ? constructor.newInstance(argument)
            : ((Method) creator).invoke(null, argument);
      } catch (ReflectiveOperationException e) {
        throw causeOf(e) instanceof RuntimeException unchecked
            ? unchecked
            : new IllegalArgumentException(causeOf(e).getMessage(), e);
      }
    };
  }

  /** Calls the constructor without parameters. Returns empty if there is none or if it throws. */
  static Optional<Object> newInstance(Class<?> type) {
    try {
      Constructor<?> constructor = type.getDeclaredConstructor();
      constructor.trySetAccessible();
      return Optional.of(constructor.newInstance());
    } catch (ReflectiveOperationException e) {
      return Optional.empty();
    }
  }

  private static Throwable causeOf(ReflectiveOperationException e) {
    Throwable cause = e.getCause();
    return cause == null ? e : cause;
  }
}
