package io.actormesh.runtime.contract;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.contract.CompositeShape.Missing;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recreates an instance of a plain class with exactly the field values that were written. The
 * creator still runs, because it initializes transient fields, chooses the class of a collection
 * and supplies the defaults of new fields. Its other changes are then undone. Thread-safe.
 */
final class ClassRestorer {
  private final MethodHandle creator; // (Object[] values) -> Object
  private final Field[] fields;
  private final Class<?>[] types;
  private final @Nullable Constructor<?> withoutArguments;
  private final InitialValues initialValues;

  ClassRestorer(
      Class<?> type,
      MethodHandle creator,
      Optional<Creator> found,
      List<ClassField> declared,
      List<Property> properties) {
    this.types =
        properties.stream().map(each -> TypeResolver.rawOf(each.type())).toArray(Class<?>[]::new);
    this.creator = creator.asSpreader(Object[].class, declared.size());
    this.fields = declared.stream().map(ClassField::field).toArray(Field[]::new);
    Stream.of(fields).forEach(field -> field.setAccessible(true));
    this.withoutArguments =
        Stream.of(type.getDeclaredConstructors())
            .filter(each -> each.getParameterCount() == 0 && each.trySetAccessible())
            .findAny()
            .orElse(null);
    this.initialValues = new InitialValues(fields, properties, found, withoutArguments);
  }

  /** Returns a handle of the same type as the creator. */
  MethodHandle asHandle() throws ReflectiveOperationException {
    return MethodHandles.lookup()
        .bind(this, "restore", MethodType.methodType(Object.class, Object[].class))
        .asCollector(Object[].class, fields.length);
  }

  Object restore(@Nullable Object[] values) throws Throwable {
    @Nullable Object[] arguments = new @Nullable Object[values.length];
    for (int i = 0; i < values.length; i++) {
      // A converted collection must keep its class.
      boolean plain = Containers.kindOf(types[i]).isPresent();
      arguments[i] =
          values[i] instanceof Missing missing
              ? initialValues.argument(i, missing)
              : plain ? copyOf(values[i]) : values[i];
    }
    Object instance = create(values, arguments);
    for (int i = 0; i < values.length; i++) {
      Object value = values[i];
      boolean isContainer = value instanceof Collection<?> || value instanceof Map<?, ?>;
      if (value instanceof Missing missing) {
        initialValues.complete(instance, i, missing);
      } else if (!(isContainer && hasContent(fields[i].get(instance), requireNonNull(value)))) {
        fields[i].set(instance, value);
      }
    }
    return instance;
  }

  /**
   * Falls back to the constructor without arguments, because the value was valid when it was
   * written.
   */
  private Object create(@Nullable Object[] values, @Nullable Object[] arguments) throws Throwable {
    try {
      return (Object) creator.invokeExact(arguments);
    } catch (RuntimeException rejected) {
      boolean lacksRequiredField =
          rejected instanceof NullPointerException
              && IntStream.range(0, values.length)
                  .anyMatch(i -> values[i] instanceof Missing && arguments[i] == null);
      if (withoutArguments == null || lacksRequiredField) {
        throw rejected;
      }
      Object instance = withoutArguments.newInstance();
      for (int i = 0; i < fields.length; i++) {
        if (arguments[i] != CompositeShape.INITIAL_VALUE) {
          fields[i].set(instance, arguments[i]);
        }
      }
      return instance;
    }
  }

  /** A field of type {@code Collection} is decoded as a list, whatever its class. */
  private static boolean hasContent(@Nullable Object actual, Object written) {
    return written.equals(
        written instanceof List<?> && actual instanceof Collection<?> items
            ? new ArrayList<>(items)
            : actual);
  }

  /** Copies a collection, which the creator could modify. */
  private static @Nullable Object copyOf(@Nullable Object value) {
    if (value instanceof Collection<?> items) {
      return value instanceof Set<?> ? new LinkedHashSet<>(items) : new ArrayList<>(items);
    }
    return value instanceof Map<?, ?> entries ? new LinkedHashMap<>(entries) : value;
  }
}
