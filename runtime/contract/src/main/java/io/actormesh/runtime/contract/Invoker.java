package io.actormesh.runtime.contract;

import static java.util.Objects.requireNonNullElse;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reflective calls whose exceptions keep the message of the called code. */
final class Invoker {
  private Invoker() {}

  /** Returns a method without parameters that a class declares or inherits from a superclass. */
  static Optional<Method> method(Class<?> type, String name) {
    return methods(type)
        .filter(each -> each.getName().equals(name) && each.getParameterCount() == 0)
        .findFirst();
  }

  static Stream<Method> methods(Class<?> type) {
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .flatMap(each -> Stream.of(each.getDeclaredMethods()))
        .filter(each -> !each.isBridge());
  }

  /** Calls a method or a constructor, or reads a field. */
  static Object call(
      AccessibleObject member, @Nullable Object target, @Nullable Object... arguments) {
    try {
      member.setAccessible(true);
      if (member instanceof java.lang.reflect.Field field) {
        return field.get(target);
      }
      return member instanceof Method method
          ? method.invoke(target, arguments)
          : ((Constructor<?>) member).newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      Throwable cause = requireNonNullElse(e.getCause(), e);
      throw cause instanceof RuntimeException unchecked
          ? unchecked
          : new IllegalArgumentException(cause.getMessage(), cause);
    }
  }
}
