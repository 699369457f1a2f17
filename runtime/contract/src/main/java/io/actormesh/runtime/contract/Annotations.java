package io.actormesh.runtime.contract;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Utility methods that read annotations by name, so that this module needs no dependency on the
 * libraries that define them.
 */
final class Annotations {

  static final String JSON_CREATOR = "com.fasterxml.jackson.annotation.JsonCreator";
  static final String JSON_PROPERTY = "com.fasterxml.jackson.annotation.JsonProperty";
  static final String JSON_IGNORE = "com.fasterxml.jackson.annotation.JsonIgnore";
  static final String JSON_VALUE = "com.fasterxml.jackson.annotation.JsonValue";

  private Annotations() {}

  /** Returns the annotations of all given elements. Null elements are skipped. */
  static List<Annotation> of(@Nullable AnnotatedElement... elements) {
    List<Annotation> all = new ArrayList<>();
    for (AnnotatedElement element : elements) {
      if (element != null) {
        all.addAll(List.of(element.getAnnotations()));
      }
    }
    return all;
  }

  static boolean contain(List<Annotation> annotations, String typeName) {
    return find(annotations, typeName).isPresent();
  }

  /**
   * Returns an attribute of the first annotation of the named type, or empty if there is no such
   * annotation.
   */
  static Optional<Object> attribute(
      List<Annotation> annotations, String typeName, String attribute) {
    return find(annotations, typeName).map(annotation -> read(annotation, attribute));
  }

  /** Returns the texts in the {@code value} attribute of all annotations of the named type. */
  static Stream<String> texts(List<Annotation> annotations, String typeName) {
    return annotations.stream()
        .filter(each -> each.annotationType().getName().equals(typeName))
        .map(each -> read(each, "value"))
        .flatMap(
            value -> value instanceof String[] all ? Stream.of(all) : Stream.of((String) value));
  }

  private static Optional<Annotation> find(List<Annotation> annotations, String typeName) {
    return annotations.stream()
        .filter(each -> each.annotationType().getName().equals(typeName))
        .findFirst();
  }

  private static Object read(Annotation annotation, String attribute) {
    try {
      return annotation.annotationType().getMethod(attribute).invoke(annotation);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Failed to read " + attribute + " of " + annotation, e);
    }
  }

  static List<Class<?>> jsonSubtypes(Class<?> type) {
    return attribute(of(type), "com.fasterxml.jackson.annotation.JsonSubTypes", "value").stream()
        .flatMap(all -> Stream.of((Annotation[]) all))
        .<Class<?>>map(each -> (Class<?>) read(each, "value"))
        .toList();
  }
}
