package io.actormesh.runtime.contract;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An instance field of a plain class, with its getter and setter if it has them. */
record ClassField(Field field, @Nullable Method getter, @Nullable Method setter) {

  /**
   * Returns the fields that hold the state of a class, starting with those of its superclasses.
   * Transient fields and fields that a compiler generated are left out.
   */
  static List<ClassField> allOf(Class<?> type) {
    List<ClassField> fields = new ArrayList<>();
    for (Class<?> current = type;
        PlainClasses.isApplicationType(current);
        current = current.getSuperclass()) {
      fields.addAll(
          0,
          Stream.of(current.getDeclaredFields())
              .filter(ClassField::holdsState)
              .filter(field -> !isOverridden(field, fields))
              .map(field -> of(type, field))
              .toList());
    }
    return fields;
  }

  private static boolean holdsState(Field field) {
    return (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
        && !field.isSynthetic()
        && !field.getName().contains("$");
  }

  /**
   * Returns whether a subclass overrides the field's Kotlin property. Both classes then have a
   * field, but the getter reads only that of the subclass.
   */
  private static boolean isOverridden(Field field, List<ClassField> subclassFields) {
    return subclassFields.stream().anyMatch(each -> each.name().equals(field.getName()))
        && PlainClasses.isKotlin(field.getDeclaringClass())
        && of(field.getDeclaringClass(), field).getter() != null;
  }

  private static ClassField of(Class<?> type, Field field) {
    String name = field.getName();
    String suffix = Character.toUpperCase(name.charAt(0)) + name.substring(1);
    // Kotlin and Lombok generate setActive() for a field named isActive.
    String setterSuffix = name.matches("is\\p{Lu}.*") ? name.substring(2) : suffix;
    return new ClassField(
        field,
        find(type, List.of("get" + suffix, "is" + suffix, name)),
        find(type, List.of("set" + suffix, "set" + setterSuffix), field.getType()));
  }

  private static @Nullable Method find(Class<?> type, List<String> names, Class<?>... parameters) {
    for (Class<?> current = type;
        PlainClasses.isApplicationType(current);
        current = current.getSuperclass()) {
      Optional<Method> found =
          Stream.of(current.getDeclaredMethods())
              .filter(
                  method ->
                      names.contains(sourceName(method))
                          && Arrays.equals(method.getParameterTypes(), parameters))
              .filter(
                  method ->
                      (method.getModifiers() & (Modifier.STATIC | Modifier.PRIVATE)) == 0
                          && !method.isBridge())
              .filter(method -> parameters.length > 0 || method.getReturnType() != void.class)
              .min(Comparator.comparing(method -> names.indexOf(sourceName(method))));
      if (found.isPresent()) {
        return found.get();
      }
    }
    return null;
  }

  /**
   * Returns a method's name without the suffix that Kotlin appends for a value class or an internal
   * property.
   */
  private static String sourceName(Method method) {
    return method.getName().replaceFirst("[-$].*", "");
  }

  /** Returns the Kotlin value class that the compiler has replaced with the field's type. */
  Optional<Class<?>> inlinedValueClass() {
    return KotlinClass.propertyOf(field)
        .<Class<?>>map(KotlinVariable::valueClass)
        .filter(valueClass -> valueClass != field.getType());
  }

  String name() {
    return field.getName();
  }

  List<Annotation> annotations() {
    return Annotations.of(field, field.getAnnotatedType(), getter, setter);
  }

  boolean isReadable() {
    return getter != null || !Modifier.isPrivate(field.getModifiers());
  }

  boolean isWritable() {
    return setter != null || (field.getModifiers() & (Modifier.PRIVATE | Modifier.FINAL)) == 0;
  }

  /** Returns the method that Lombok generates for {@code Builder.Default}. */
  Optional<Method> lombokDefault() {
    return Invoker.method(field.getDeclaringClass(), "$default$" + name());
  }
}
