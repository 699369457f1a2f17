package io.actormesh.runtime.codec.mapping;

import io.actormesh.runtime.codec.mapping.MappingProblem.Kind;
import io.actormesh.runtime.contract.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the Jackson annotations that do not take effect. */
final class UnsupportedAnnotations {
  private static final Set<String> ON_CLASS =
      Set.of(
          "JsonIgnoreProperties",
          "JsonIncludeProperties",
          "JsonIgnoreType",
          "JsonPropertyOrder",
          "JsonPOJOBuilder");
  private static final Set<String> ON_PROPERTY =
      Set.of(
          "JsonIgnore",
          "JsonAlias",
          "JsonGetter",
          "JsonValue",
          "JsonBackReference",
          "JsonManagedReference");
  private static final Set<String> ON_OTHER_MEMBER = Set.of("JsonIgnore", "JsonValue");
  private static final Set<String> ON_CONSTANT = Set.of("JsonProperty", "JsonAlias");

  private static final String SEPARATE_TYPE =
      "use @JsonIgnore, or reply with a type that contains only the data that clients may see";
  private static final String UNION =
      "remove it unless another serializer needs it; a subtype is written as an object with one"
          + " field that is named after its class, such as {\"credit-card\": {...}}";
  private static final String CONVERT =
      "remove it, or wrap the value in a type with @JsonValue and @JsonCreator; until then the"
          + " whole value is sent in its standard form";
  private static final String JAVADOC = "write the description as Javadoc";
  private static final Map<String, String> FIXES =
      Map.ofEntries(
          Map.entry("JsonTypeInfo", UNION),
          Map.entry("JsonSubTypes", UNION),
          Map.entry("JsonTypeName", UNION),
          Map.entry("JsonSerialize", CONVERT),
          Map.entry("JsonDeserialize", CONVERT),
          Map.entry("JsonFormat", CONVERT),
          Map.entry("JsonPropertyDescription", JAVADOC),
          Map.entry("JsonClassDescription", JAVADOC),
          Map.entry("JsonUnwrapped", "declare the nested fields in the enclosing type"),
          Map.entry("JsonAnyGetter", "declare the entries as fields, or as a Map field"),
          Map.entry("JsonAnySetter", "declare the entries as fields, or as a Map field"),
          Map.entry("JsonNaming", "use a subclass of NamingBase, or @JsonProperty on each field"),
          Map.entry("EnumNaming", "put @JsonProperty on each constant"),
          Map.entry("JsonAutoDetect", "put @JsonProperty or @JsonIgnore on each member"));

  private UnsupportedAnnotations() {}

  /** Checks the annotations of a class or interface, including those that it inherits. */
  static List<MappingProblem> ofType(ClassMembers members) {
    List<MappingProblem> problems = new ArrayList<>();
    List<JacksonAnnotation> effective = members.annotations.effective();
    for (Class<?> type : members.hierarchy) {
      for (JacksonAnnotation annotation : JacksonAnnotations.on(List.of(type)).all()) {
        if (effective.contains(annotation)
            && !ON_CLASS.contains(annotation.name())
            && !AnnotationDefaults.matchOnType(annotation, type)) {
          problems.add(problem(type.getSimpleName(), annotation));
        }
      }
    }
    return problems;
  }

  /**
   * Checks the annotations of a property.
   *
   * @param value the shape of the property, or empty if its type has no JSON form
   */
  static List<MappingProblem> ofProperty(
      String where, JacksonAnnotations annotations, Optional<Shape> value) {
    return annotations.effective().stream()
        .filter(annotation -> !ON_PROPERTY.contains(annotation.name()))
        .filter(annotation -> !AnnotationDefaults.matchOnProperty(annotation, value))
        .map(annotation -> problem(where, annotation))
        .toList();
  }

  /** Checks a member that is not a property, such as a transient field or a setter alone. */
  static List<MappingProblem> ofOtherMember(String where, JacksonAnnotations annotations) {
    if (annotations.has("JsonIgnore")) {
      return List.of();
    }
    return annotations.effective().stream()
        .filter(annotation -> !ON_OTHER_MEMBER.contains(annotation.name()))
        .map(
            annotation ->
                new MappingProblem(
                    Kind.DIFFERENCE,
                    where,
                    "@" + annotation.name() + " has no effect, because JSON omits this member",
                    FIXES.getOrDefault(
                        annotation.name(),
                        "move it to a field that is not transient, or remove it")))
        .toList();
  }

  static List<MappingProblem> ofConstant(String where, JacksonAnnotations annotations) {
    return annotations.effective().stream()
        .filter(annotation -> !ON_CONSTANT.contains(annotation.name()))
        .map(annotation -> problem(where, annotation))
        .toList();
  }

  private static MappingProblem problem(String where, JacksonAnnotation annotation) {
    Set<String> attributes = annotation.changedAttributes();
    attributes.remove("value");
    String text =
        "@"
            + annotation.name()
            + (attributes.isEmpty() ? "" : "(" + String.join(", ", attributes) + ")")
            + " is not supported here and has no effect on JSON";
    if (filtersProperties(annotation)) {
      return new MappingProblem(
          Kind.DISCLOSURE, where, text, "move it to the class of the value, or " + SEPARATE_TYPE);
    }
    return hidesData(annotation)
        ? new MappingProblem(Kind.DISCLOSURE, where, text, SEPARATE_TYPE)
        : new MappingProblem(
            Kind.DIFFERENCE,
            where,
            text,
            FIXES.getOrDefault(annotation.name(), "remove it unless another serializer needs it"));
  }

  /** Returns whether an annotation on a property removes fields from the property's value. */
  static boolean filtersProperties(JacksonAnnotation annotation) {
    return annotation.name().equals("JsonIncludeProperties")
        || (annotation.name().equals("JsonIgnoreProperties")
            && !annotation.texts("value").isEmpty()
            && !annotation.flag("allowGetters"));
  }

  private static boolean hidesData(JacksonAnnotation annotation) {
    Set<String> changed = annotation.changedAttributes();
    return switch (annotation.name()) {
      case "JsonView", "JsonFilter" -> true;
      case "JsonIdentityReference" -> annotation.flag("alwaysAsId");
      case "JsonInclude" -> annotation.text("content").equals("CUSTOM");
      case "JsonSerialize" -> Stream.of("as", "contentAs", "typing").anyMatch(changed::contains);
      case "JsonAutoDetect" ->
          !annotation.text("fieldVisibility").equals("ANY")
              && Stream.of("fieldVisibility", "getterVisibility", "isGetterVisibility")
                  .map(annotation::text)
                  .anyMatch(level -> level.equals("NONE") || level.contains("PUBLIC"));
      default -> false;
    };
  }
}
