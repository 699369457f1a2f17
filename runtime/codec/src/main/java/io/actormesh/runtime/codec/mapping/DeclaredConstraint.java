package io.actormesh.runtime.codec.mapping;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A Bean Validation annotation and its position in the source code.
 *
 * @param source the annotated class, field, method or parameter
 * @param name the name of the source, or an empty string for a class
 * @param path the indexes of the type arguments that lead from the type of the source to the
 *     annotation, or {@link #ARRAY_ELEMENT}; empty if the source itself is annotated
 */
public record DeclaredConstraint(
    AnnotatedElement source, String name, List<Integer> path, Annotation annotation) {

  /** The step of a path that leads to the component type of an array. */
  public static final int ARRAY_ELEMENT = -1;

  /** Returns whether this is a constraint, as opposed to an annotation such as {@code Valid}. */
  public boolean isConstraint() {
    return isConstraint(annotation.annotationType());
  }

  static boolean isConstraint(Class<?> type) {
    return hasMarker(type, "jakarta") || hasMarker(type, "javax");
  }

  /** Returns whether the constraint belongs to {@code javax.validation}. */
  public boolean isJavax() {
    return hasMarker(annotation.annotationType(), "javax");
  }

  private static boolean hasMarker(Class<?> type, String namespace) {
    return Stream.of(type.getAnnotations())
        .map(each -> each.annotationType().getName())
        .anyMatch(each -> each.equals(namespace + ".validation.Constraint"));
  }

  /** Returns whether the source has the name of the property or of one of its accessors. */
  public boolean isOn(String property) {
    return name.equals(property)
        || (!property.isEmpty()
            && name.toLowerCase(Locale.ROOT)
                .replaceFirst("^(get|set|is|has)", "")
                .equals(property.toLowerCase(Locale.ROOT)));
  }

  @Override
  public String toString() {
    return "@"
        + annotation.annotationType().getSimpleName()
        + " on "
        + (name.isEmpty() ? "the class" : name + "[]".repeat(path.size()));
  }
}
