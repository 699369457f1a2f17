package io.actormesh.runtime.codec.mapping;

import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.Shape;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;

/** Utility methods that examine the declared type of a property. */
final class PropertyTypes {
  private PropertyTypes() {}

  /** Returns whether the shape of a component also describes the result of its getter. */
  static boolean hasTypeOf(Component component, Method getter) {
    Type returned = getter.getGenericReturnType();
    if (returned instanceof ParameterizedType actual
        && component.type() instanceof ParameterizedType declared) {
      // The shape of a converted component does not describe its declared type.
      Class<?> raw = (Class<?>) declared.getRawType();
      Class<?> shape = component.shape().rawType();
      boolean plain =
          raw.isAssignableFrom(shape)
              || raw.isAssignableFrom(ArrayList.class)
              || raw.isAssignableFrom(LinkedHashSet.class)
              || raw.isAssignableFrom(LinkedHashMap.class);
      return (plain ? shape : raw).isAssignableFrom(getter.getReturnType())
          && Arrays.equals(actual.getActualTypeArguments(), declared.getActualTypeArguments());
    }
    return returned.equals(component.type()) || boxed(returned).equals(boxed(component.type()));
  }

  private static Type boxed(Type type) {
    return type instanceof Class<?> raw ? MethodType.methodType(raw).wrap().returnType() : type;
  }

  /** Returns whether the value, or its elements, have a type with {@code JsonIgnoreType}. */
  static boolean hasIgnoredType(Shape value) {
    if (value instanceof Shape.Maybe maybe) {
      return hasIgnoredType(maybe.value());
    }
    if (value instanceof Shape.Items items) {
      return hasIgnoredType(items.element());
    }
    return value instanceof Shape.Entries entries
        ? hasIgnoredType(entries.value())
        : isIgnoredType(value.rawType());
  }

  static boolean isIgnoredType(Class<?> type) {
    return !type.isPrimitive()
        && !type.getName().startsWith("java.")
        && ClassMembers.of(type).annotations.has("JsonIgnoreType");
  }
}
