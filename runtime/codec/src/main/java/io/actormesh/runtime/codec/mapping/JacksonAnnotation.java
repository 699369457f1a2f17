package io.actormesh.runtime.codec.mapping;

import static java.util.Objects.requireNonNull;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An annotation of Jackson 2 or 3. It is read by name, because the two versions define some
 * annotations in different packages.
 */
record JacksonAnnotation(Annotation annotation) {

  static boolean isJacksonType(Class<?> type) {
    return type.getName().startsWith("com.fasterxml.jackson.")
        || type.getName().startsWith("tools.jackson.");
  }

  /** Returns the simple name of the annotation type. */
  String name() {
    return annotation.annotationType().getSimpleName();
  }

  Object get(String attribute) {
    try {
      return requireNonNull(annotation.annotationType().getMethod(attribute).invoke(annotation));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Failed to read " + attribute + " of " + annotation, e);
    }
  }

  /** Returns a string attribute, or the name of an enum attribute. */
  String text(String attribute) {
    return get(attribute).toString();
  }

  List<String> texts(String attribute) {
    return List.of((String[]) get(attribute));
  }

  boolean flag(String attribute) {
    return Boolean.TRUE.equals(get(attribute));
  }

  /** Returns false if the annotation is switched off, as in {@code @JsonIgnore(false)}. */
  boolean isEnabled() {
    return Stream.of("value", "enabled")
        .filter(changedAttributes()::contains)
        .noneMatch(attribute -> Boolean.FALSE.equals(get(attribute)));
  }

  /** Returns the names of the attributes that differ from their default values. */
  Set<String> changedAttributes() {
    return Stream.of(annotation.annotationType().getDeclaredMethods())
        .filter(method -> !Modifier.isStatic(method.getModifiers()))
        .filter(method -> !Objects.deepEquals(get(method.getName()), method.getDefaultValue()))
        .map(Method::getName)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
