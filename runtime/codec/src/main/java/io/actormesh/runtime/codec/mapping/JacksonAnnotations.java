package io.actormesh.runtime.codec.mapping;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The Jackson annotations of a class or member, including inherited ones. If an annotation type
 * occurs several times, the first occurrence overrides the others.
 */
record JacksonAnnotations(List<JacksonAnnotation> all) {

  /** Returns the annotations that the elements declare, in the order of the elements. */
  static JacksonAnnotations on(List<? extends AnnotatedElement> elements) {
    return of(elements.stream().flatMap(each -> Stream.of(each.getDeclaredAnnotations())).toList());
  }

  /** Selects Jackson's annotations and expands {@code JacksonAnnotationsInside} bundles. */
  static JacksonAnnotations of(List<Annotation> annotations) {
    List<JacksonAnnotation> found = new ArrayList<>();
    collect(annotations, new HashSet<>(), found);
    return new JacksonAnnotations(List.copyOf(found));
  }

  private static void collect(
      List<Annotation> annotations, Set<Class<?>> bundles, List<JacksonAnnotation> found) {
    for (Annotation annotation : annotations) {
      Class<?> type = annotation.annotationType();
      if (JacksonAnnotation.isJacksonType(type)) {
        if (!isBundleMarker(annotation)) {
          found.add(new JacksonAnnotation(annotation));
        }
      } else if (Stream.of(type.getAnnotations()).anyMatch(JacksonAnnotations::isBundleMarker)
          && bundles.add(type)) {
        collect(List.of(type.getAnnotations()), bundles, found);
      }
    }
  }

  private static boolean isBundleMarker(Annotation annotation) {
    return annotation.annotationType().getSimpleName().equals("JacksonAnnotationsInside");
  }

  /** Returns the annotation with the given simple name, unless it is switched off. */
  Optional<JacksonAnnotation> find(String name) {
    for (JacksonAnnotation each : all) {
      if (each.name().equals(name)) {
        return Optional.of(each).filter(JacksonAnnotation::isEnabled);
      }
    }
    return Optional.empty();
  }

  boolean has(String name) {
    return find(name).isPresent();
  }

  /** Returns the annotations that are neither overridden nor switched off. */
  List<JacksonAnnotation> effective() {
    return all.stream()
        .map(JacksonAnnotation::name)
        .distinct()
        .flatMap(name -> find(name).stream())
        .toList();
  }

  /** Returns these annotations, followed by others that have a lower precedence. */
  JacksonAnnotations then(JacksonAnnotations others) {
    return new JacksonAnnotations(Stream.concat(all.stream(), others.all.stream()).toList());
  }
}
