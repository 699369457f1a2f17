package io.actormesh.runtime.codec.mapping;

import io.actormesh.runtime.contract.Shape;
import java.lang.annotation.Annotation;
import java.time.Year;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Recognizes the annotations whose attributes describe the JSON that is written anyway, or concern
 * only the construction of an object.
 */
final class AnnotationDefaults {
  private static final Set<String> CONSTRUCTION = Set.of("builder", "as", "keyAs", "contentAs");

  private AnnotationDefaults() {}

  static boolean matchOnType(JacksonAnnotation annotation, Class<?> type) {
    return switch (annotation.name()) {
      case "JsonNaming" ->
          annotation.changedAttributes().isEmpty() || ClassRules.naming(annotation).isPresent();
      case "JsonAutoDetect" ->
          annotation.text("fieldVisibility").equals("ANY")
              || annotation.changedAttributes().stream().allMatch("creatorVisibility"::equals);
      case "JsonTypeName" -> isWireName(annotation.text("value"), type);
      case "JsonSubTypes" ->
          Stream.of((Annotation[]) annotation.get("value"))
              .map(JacksonAnnotation::new)
              .allMatch(each -> isWireName(each.text("name"), (Class<?>) each.get("value")));
      case "JsonTypeInfo" ->
          annotation.text("use").equals("NONE")
              || (annotation.text("use").equals("NAME")
                  && annotation.text("include").equals("WRAPPER_OBJECT")
                  && JacksonAnnotations.on(List.of(type)).has("JsonSubTypes"));
      case "JsonFormat" -> hasOnlyShape(annotation, type.isEnum() ? "STRING" : "OBJECT");
      default -> matchAnywhere(annotation);
    };
  }

  static boolean matchOnProperty(JacksonAnnotation annotation, Optional<Shape> value) {
    Set<String> changed = annotation.changedAttributes();
    return switch (annotation.name()) {
      case "JsonProperty" -> !changed.contains("index");
      case "JsonSetter" -> changed.stream().allMatch("value"::equals);
      case "JsonIgnoreProperties" -> changed.isEmpty();
      case "JsonFormat" ->
          changed.isEmpty()
              || (value.filter(AnnotationDefaults::isString).isPresent()
                  && hasOnlyShape(annotation, "STRING"));
      default -> matchAnywhere(annotation);
    };
  }

  private static boolean matchAnywhere(JacksonAnnotation annotation) {
    return switch (annotation.name()) {
      case "JsonSerialize" -> annotation.changedAttributes().isEmpty();
      case "JsonDeserialize" -> CONSTRUCTION.containsAll(annotation.changedAttributes());
      // A map never contains null.
      case "JsonInclude" ->
          List.of("ALWAYS", "NON_NULL", "USE_DEFAULTS").contains(annotation.text("content"))
              && hasUsableFilter((Class<?>) annotation.get("valueFilter"));
      default -> false;
    };
  }

  private static boolean hasUsableFilter(Class<?> filter) {
    return filter == Void.class || Invocations.newInstance(filter).isPresent();
  }

  private static boolean hasOnlyShape(JacksonAnnotation format, String shape) {
    Set<String> changed = format.changedAttributes();
    return changed.isEmpty()
        || (changed.equals(Set.of("shape")) && format.text("shape").equals(shape));
  }

  private static boolean isString(Shape shape) {
    if (shape instanceof Shape.Maybe maybe) {
      return isString(maybe.value());
    }
    Class<?> type = shape.rawType();
    return type.isEnum()
        || type == String.class
        || type == UUID.class
        || (type.getPackageName().equals("java.time") && type != Year.class);
  }

  private static boolean isWireName(String name, Class<?> type) {
    String words = type.getSimpleName().replaceAll("(?<=[a-z0-9])(?=[A-Z])", "-");
    return name.equals(words.toLowerCase(Locale.ROOT));
  }
}
