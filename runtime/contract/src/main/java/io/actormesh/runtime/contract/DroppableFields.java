package io.actormesh.runtime.contract;

import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the fields of a request that may be dropped if only one of two releases has them. A type or
 * one of its supertypes declares them with Jackson's {@code JsonIgnoreProperties}.
 */
final class DroppableFields {

  /** The wildcard for all fields. */
  static final String ALL = "*";

  private static final String ANNOTATION = "com.fasterxml.jackson.annotation.JsonIgnoreProperties";

  private DroppableFields() {}

  /** Returns the names in alphabetical order. */
  static Set<String> of(CompositeShape shape) {
    Set<String> names = new TreeSet<>();
    if (shape.isWrapper()) {
      return names;
    }
    List<Annotation> annotations =
        withSupertypes(shape.rawType()).flatMap(type -> Annotations.of(type).stream()).toList();
    Annotations.texts(annotations, ANNOTATION)
        .filter(name -> !name.isEmpty() && name.chars().allMatch(Character::isJavaIdentifierPart))
        .forEach(names::add);
    if (Annotations.attribute(annotations, ANNOTATION, "ignoreUnknown")
        .filter(Boolean.TRUE::equals)
        .isPresent()) {
      names.add(ALL);
    }
    return names;
  }

  private static Stream<Class<?>> withSupertypes(Class<?> type) {
    Stream<Class<?>> direct =
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
    return Stream.concat(Stream.of(type), direct.flatMap(DroppableFields::withSupertypes));
  }
}
