package io.actormesh.runtime.state;

import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;

/** Proves from the declarations of a type that its values cannot change. */
final class Immutability {

  /** The JDK's unmodifiable collections that are not views. Their classes are not public. */
  private static final Set<Class<?>> FIXED_COLLECTIONS =
      Stream.of(
              List.of(),
              List.of(1),
              List.of(1, 2, 3).subList(0, 1),
              Set.of(),
              Set.of(1),
              Map.of(),
              Map.of(1, 1),
              Collections.emptyList(),
              Collections.emptySet(),
              Collections.emptyMap(),
              Collections.singletonList(1),
              Collections.singleton(1),
              Collections.singletonMap(1, 1))
          .map(Object::getClass)
          .collect(Collectors.toUnmodifiableSet());

  private static final ClassValue<Boolean> BY_CLASS =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return ofClass(type, new HashSet<>());
        }
      };

  private Immutability() {}

  /** Returns whether a collection or map can neither gain nor lose an element. */
  static boolean isFixed(Object container) {
    return FIXED_COLLECTIONS.contains(container.getClass());
  }

  /** Returns whether nothing can change within an instance of exactly this class. */
  static boolean ofClass(Class<?> type) {
    return BY_CLASS.get(type);
  }

  private static boolean ofClass(Class<?> type, Set<Class<?>> visited) {
    return isValue(type)
        || (!type.isArray()
            && (!visited.add(type)
                || fieldsOf(type).stream()
                    .allMatch(
                        field ->
                            Modifier.isFinal(field.getModifiers())
                                && ofDeclared(field.getGenericType(), visited))));
  }

  /** Returns whether every possible value of a declared type is immutable. */
  static boolean ofDeclared(Type declared) {
    return ofDeclared(declared, new HashSet<>());
  }

  private static boolean ofDeclared(Type declared, Set<Class<?>> visited) {
    if (declared instanceof ParameterizedType generic) {
      return generic.getRawType() == Optional.class
          && ofDeclared(generic.getActualTypeArguments()[0], visited);
    }
    if (!(declared instanceof Class<?> type) || !ofClass(type, visited)) {
      return false;
    }
    return Modifier.isFinal(type.getModifiers())
        || isValue(type)
        || (type.isSealed()
            && Stream.of(type.getPermittedSubclasses())
                .allMatch(subtype -> ofDeclared(subtype, visited)));
  }

  /** Returns whether all type arguments are immutable, as in {@code List<String>}. */
  static boolean ofArguments(Type declared) {
    return declared instanceof ParameterizedType generic
        && Stream.of(generic.getActualTypeArguments()).allMatch(Immutability::ofDeclared);
  }

  /** Returns whether a class is an enum, a scalar or a byte string, whose fields may be caches. */
  static boolean isValue(Class<?> type) {
    return type.isPrimitive()
        || Enum.class.isAssignableFrom(type)
        || ByteString.class.isAssignableFrom(type)
        || (isPlatform(type)
            && !type.isArray()
            && Shapes.of(type).filter(Shape.Scalar.class::isInstance).isPresent());
  }

  /** Returns whether a class belongs to the JDK, which does not open its fields. */
  static boolean isPlatform(Class<?> type) {
    return type.getClassLoader() == null
        || ClassLoader.getPlatformClassLoader().equals(type.getClassLoader());
  }

  /** Returns the instance fields of a class, followed by those of its superclasses. */
  static List<Field> fieldsOf(Class<?> type) {
    return Stream.<Class<?>>iterate(type, each -> each != null, Class::getSuperclass)
        .flatMap(each -> Stream.of(each.getDeclaredFields()))
        .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
        .toList();
  }
}
