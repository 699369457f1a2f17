package io.actormesh.runtime.state;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.util.Currency;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a class that occurs in an entity's state. Unlike a shape, a layout describes the
 * object in memory, including the fields that are not stored. Immutable.
 */
final class StateLayout {

  /**
   * A field of the class.
   *
   * @param stored false if the field is transient, or if Jackson ignores it
   * @param fixedContent whether the declared type arguments are immutable, as in {@code
   *     List<String>}
   * @param cache whether a function that may not modify the state has been seen to fill the field,
   *     so that the class evidently computes it on demand
   */
  record Slot(Field field, boolean stored, boolean fixedContent, AtomicBoolean cache) {
    @Nullable Object read(Object owner) {
      try {
        return field.get(owner);
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(e);
      }
    }

    boolean isFinal() {
      return Modifier.isFinal(field.getModifiers());
    }
  }

  private static final Set<Class<?>> VALUES =
      Set.of(
          String.class,
          Boolean.class,
          Character.class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          BigInteger.class,
          BigDecimal.class,
          UUID.class,
          URI.class,
          Currency.class,
          Locale.class,
          OptionalInt.class,
          OptionalLong.class,
          java.util.OptionalDouble.class,
          Done.class);

  private static final List<String> FIXED_COLLECTIONS =
      List.of(
          "java.util.ImmutableCollections$",
          "java.util.Collections$Empty",
          "java.util.Collections$Singleton",
          "com.google.common.collect.RegularImmutable",
          "com.google.common.collect.SingletonImmutable");

  /** The packages of values that never change, although their classes have caches. */
  private static final List<String> IMMUTABLE_PACKAGES =
      List.of("java.time.", "io.vavr.", "scala.collection.immutable.");

  private static final ClassValue<StateLayout> LAYOUTS =
      new ClassValue<>() {
        @Override
        protected StateLayout computeValue(Class<?> type) {
          return new StateLayout(type);
        }
      };

  /** Whether no instance of the class, and nothing within one, can change. */
  final boolean immutable;

  /** Whether the class is an unmodifiable collection that is not a view of another one. */
  final boolean fixedCollection;

  /** Whether {@link #slots} has all fields. The JDK does not open its classes, for example. */
  final boolean readable;

  final boolean definesEquals;
  final List<Slot> slots;

  /** The first two parts of the package, or null if a superclass has others. */
  private final @Nullable String vendor;

  private final boolean record;

  private StateLayout(Class<?> type) {
    List<Field> fields = fieldsOf(type);
    record = type.isRecord();
    immutable = isImmutable(type, new HashSet<>());
    fixedCollection = hasPrefix(type, FIXED_COLLECTIONS);
    readable = !isJdk(type) && !type.isArray() && fields.stream().allMatch(Field::trySetAccessible);
    slots = readable ? fields.stream().map(StateLayout::slot).toList() : List.of();
    definesEquals = definesEquals(type);
    vendor =
        hierarchy(type).allMatch(each -> vendorOf(each).equals(vendorOf(type)))
            ? vendorOf(type)
            : null;
  }

  static StateLayout of(Class<?> type) {
    return LAYOUTS.get(type);
  }

  /**
   * Returns whether the class belongs to the application that declares a state. The classes of a
   * library can have lazily computed fields, so only their own methods can tell their value.
   */
  boolean isPartOf(StateLayout state) {
    return readable && (record || this == state || (vendor != null && vendor.equals(state.vendor)));
  }

  /** Returns a value with {@code equals} and {@code hashCode} for JDK classes that lack them. */
  static Object comparable(Object value) {
    return isJdk(value.getClass())
            && (value instanceof Number
                || value instanceof CharSequence
                || value instanceof AtomicBoolean
                || value instanceof Pattern)
        ? value.toString()
        : value;
  }

  private static Slot slot(Field field) {
    boolean ignored =
        Stream.of(field.getAnnotations())
            .map(Annotation::annotationType)
            .anyMatch(annotation -> annotation.getSimpleName().equals("JsonIgnore"));
    return new Slot(
        field,
        !ignored && !Modifier.isTransient(field.getModifiers()),
        field.getGenericType() instanceof ParameterizedType generic
            && Stream.of(generic.getActualTypeArguments())
                .allMatch(argument -> isClosedAndImmutable(argument, new HashSet<>())),
        new AtomicBoolean());
  }

  private static boolean isImmutable(Class<?> type, Set<Class<?>> visited) {
    if (type.isPrimitive()
        || Enum.class.isAssignableFrom(type)
        || VALUES.contains(type)
        || hasPrefix(type, IMMUTABLE_PACKAGES)) {
      return true;
    }
    return !isJdk(type)
        && !type.isArray()
        && hierarchy(type).noneMatch(StateLayout::isJdk)
        && (!visited.add(type)
            || fieldsOf(type).stream()
                .allMatch(
                    field ->
                        Modifier.isFinal(field.getModifiers())
                            && isClosedAndImmutable(field.getGenericType(), visited)));
  }

  /** Returns whether every possible value of a declared type is immutable. */
  private static boolean isClosedAndImmutable(Type declared, Set<Class<?>> visited) {
    if (declared instanceof ParameterizedType generic) {
      return generic.getRawType() == Optional.class
          && isClosedAndImmutable(generic.getActualTypeArguments()[0], visited);
    }
    if (!(declared instanceof Class<?> type) || !isImmutable(type, visited)) {
      return false;
    }
    return isJdk(type)
        || type.isEnum()
        || Modifier.isFinal(type.getModifiers())
        || (type.isSealed()
            && Stream.of(type.getPermittedSubclasses())
                .allMatch(subtype -> isClosedAndImmutable(subtype, visited)));
  }

  private static List<Field> fieldsOf(Class<?> type) {
    return hierarchy(type)
        .flatMap(each -> Stream.of(each.getDeclaredFields()))
        .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
        .toList();
  }

  private static Stream<Class<?>> hierarchy(Class<?> type) {
    return Stream.<Class<?>>iterate(
        type,
        each -> each != null && each != Object.class && each != Record.class,
        Class::getSuperclass);
  }

  private static boolean definesEquals(Class<?> type) {
    try {
      return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
    } catch (NoSuchMethodException e) {
      return false;
    }
  }

  private static boolean hasPrefix(Class<?> type, List<String> prefixes) {
    return prefixes.stream().anyMatch(type.getName()::startsWith);
  }

  private static boolean isJdk(Class<?> type) {
    return type.isPrimitive() || type.getName().startsWith("java.");
  }

  private static String vendorOf(Class<?> type) {
    String name = type.getPackageName();
    int end = name.indexOf('.', name.indexOf('.') + 1);
    return end < 0 ? name : name.substring(0, end);
  }
}
