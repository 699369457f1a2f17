package io.actormesh.runtime.contract;

import java.lang.reflect.Modifier;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules that decide which classes and open interfaces a contract can carry. */
final class PlainClasses {

  // The fields of these libraries' classes are not a stable format.
  private static final List<String> LIBRARY_PACKAGES =
      List.of(
          "java.",
          "javax.",
          "jdk.",
          "sun.",
          "com.sun.",
          "scala.",
          "kotlin.",
          "org.apache.pekko.",
          "com.google.protobuf.");

  private PlainClasses() {}

  static boolean isApplicationType(@Nullable Class<?> type) {
    return type != null
        && !type.isArray()
        && !type.isPrimitive()
        && LIBRARY_PACKAGES.stream().noneMatch(type.getName()::startsWith);
  }

  /**
   * Returns whether the type is a record, an enum, a class that holds only application data, or a
   * supertype of such types.
   */
  static boolean isSupported(Class<?> type) {
    if (type.isRecord() || type.isEnum() || (type.isInterface() && type.isSealed())) {
      return true;
    }
    return isApplicationType(type)
        && (type.isInterface() || hasOnlyApplicationSuperclasses(type))
        && !type.isAnnotationPresent(FunctionalInterface.class)
        && Stream.of(Iterable.class, Iterator.class, Map.class)
            .noneMatch(container -> container.isAssignableFrom(type))
        && !StreamTypes.isOtherStream(type)
        && TypeReplacements.of(type).isEmpty();
  }

  private static boolean hasOnlyApplicationSuperclasses(Class<?> type) {
    Class<?> current = type;
    while (isApplicationType(current)) {
      current = current.getSuperclass();
    }
    return current == Object.class;
  }

  /** Returns whether the type can have direct instances. */
  static boolean isConcrete(Class<?> type) {
    return type.isEnum() || !(type.isInterface() || Modifier.isAbstract(type.getModifiers()));
  }

  static boolean isInner(Class<?> type) {
    return type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
  }

  static boolean isKotlin(Class<?> type) {
    return KotlinClass.of(type).isPresent();
  }

  static boolean isPrivate(Class<?> type) {
    return Modifier.isPrivate(type.getModifiers())
        || KotlinClass.of(type).filter(KotlinClass::isPrivate).isPresent();
  }
}
