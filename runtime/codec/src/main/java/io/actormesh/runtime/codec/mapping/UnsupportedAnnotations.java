package io.actormesh.runtime.codec.mapping;

import io.actormesh.runtime.codec.mapping.MappingProblem.Kind;
import io.actormesh.runtime.contract.Shape;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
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

  private static final Set<Class<?>> DATES =
      Set.of(
          LocalDate.class,
          LocalDateTime.class,
          OffsetDateTime.class,
          ZonedDateTime.class,
          Instant.class);

  private static final String MASK =
      "wrap the value in a type whose @JsonValue method returns what clients may see, use"
          + " @JsonIgnore, or remove the annotation to send the whole value";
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
        .map(
            annotation ->
                value.filter(shape -> shortensDate(annotation, shape)).isPresent()
                    ? new MappingProblem(Kind.DISCLOSURE, where, describe(annotation), MASK)
                    : problem(where, annotation))
        .toList();
  }

  /** Checks a member that is not a property, such as a transient field or a setter alone. */
  static List<MappingProblem> ofOtherMember(String where, JacksonAnnotations annotations) {
    if (annotations.has("JsonIgnore")) {
      return List.of();
    }
    List<MappingProblem> disclosures = ofValue(where, annotations);
    if (annotations.has("JsonValue") && !disclosures.isEmpty()) {
      return disclosures;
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

  /** Returns the annotations of a {@code JsonValue} member that would hide a part of its value. */
  static List<MappingProblem> ofValue(String where, JacksonAnnotations annotations) {
    return annotations.effective().stream()
        .map(annotation -> problem(where, annotation))
        .filter(problem -> problem.kind() == Kind.DISCLOSURE)
        .toList();
  }

  private static String describe(JacksonAnnotation annotation) {
    Set<String> attributes = annotation.changedAttributes();
    attributes.remove("value");
    return "@"
        + annotation.name()
        + (attributes.isEmpty() ? "" : "(" + String.join(", ", attributes) + ")")
        + " is not supported here and has no effect on JSON";
  }

  private static MappingProblem problem(String where, JacksonAnnotation annotation) {
    String text = describe(annotation);
    if (masksValue(annotation)) {
      return new MappingProblem(Kind.DISCLOSURE, where, text, MASK);
    }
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

  /** Returns whether an annotation replaces a value with the result of the application's code. */
  static boolean masksValue(JacksonAnnotation annotation) {
    return annotation.name().equals("JsonSerialize")
        && Stream.of("using", "keyUsing", "contentUsing", "converter", "contentConverter")
            .anyMatch(annotation.changedAttributes()::contains);
  }

  /** Returns whether a format omits the year, the month or the day of a date. */
  private static boolean shortensDate(JacksonAnnotation annotation, Shape value) {
    if (value instanceof Shape.Maybe maybe) {
      return shortensDate(annotation, maybe.value());
    }
    if (value instanceof Shape.Items items) {
      return shortensDate(annotation, items.element());
    }
    if (!annotation.name().equals("JsonFormat") || !DATES.contains(value.rawType())) {
      return false;
    }
    String letters = annotation.text("pattern").replaceAll("'[^']*'", "");
    return !annotation.text("pattern").isEmpty()
        && !Stream.of(".*[yuY].*", ".*[MLD].*", ".*[dD].*").allMatch(letters::matches);
  }

  private static boolean hidesData(JacksonAnnotation annotation) {
    Set<String> changed = annotation.changedAttributes();
    return switch (annotation.name()) {
      case "JsonView", "JsonFilter" -> true;
      case "JsonIdentityReference" -> annotation.flag("alwaysAsId");
      case "JsonInclude" -> annotation.text("content").equals("CUSTOM");
      case "JsonSerialize" ->
          masksValue(annotation)
              || Stream.of("as", "keyAs", "contentAs", "typing").anyMatch(changed::contains);
      case "JsonSerializeAs" -> !changed.isEmpty();
      case "JsonAutoDetect" ->
          !annotation.text("fieldVisibility").equals("ANY")
              && Stream.of("fieldVisibility", "getterVisibility", "isGetterVisibility")
                  .map(annotation::text)
                  .anyMatch(level -> level.equals("NONE") || level.contains("PUBLIC"));
      default -> false;
    };
  }
}
