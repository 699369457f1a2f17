package io.actormesh.runtime.codec.mapping;

import io.actormesh.runtime.contract.CompositeShape;
import java.lang.reflect.Executable;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The representation of a record, class or enum message as a JSON object. Immutable. */
public final class ObjectMapping {
  private final CompositeShape shape;
  private final ClassMembers members;
  private final ClassRules rules;
  private final List<JsonField> fields;
  private final List<JsonField> components;
  private final Map<String, JsonField> byRequestName = new LinkedHashMap<>();
  private final List<MappingProblem> problems = new ArrayList<>();

  private ObjectMapping(CompositeShape shape) {
    this.shape = shape;
    // The annotations of an enum describe its constants, not the object that wraps the constant.
    this.members =
        ClassMembers.of(
            shape.rawType().isEnum() || shape.isWrapper() ? Object.class : shape.rawType());
    this.rules = new ClassRules(members);
    FieldCollector found = new FieldCollector(shape, members, rules);
    this.fields = found.fields.stream().sorted(rules.order()).toList();
    this.components =
        found.fields.stream().filter(field -> field.component() != JsonField.COMPUTED).toList();
    problems.addAll(found.problems);
    indexNames();
  }

  /** Derives the mapping of a shape. This uses reflection, so callers should keep the result. */
  public static ObjectMapping of(CompositeShape shape) {
    return new ObjectMapping(shape);
  }

  /** Indexes the names in the order of their precedence. */
  private void indexNames() {
    Map<String, JsonField> inReplies = new HashMap<>();
    for (JsonField field : fields) {
      if (field.inReplies()) {
        addUnique(inReplies, field.name(), field);
      }
      if (field.inRequests()) {
        addUnique(byRequestName, field.name(), field);
        field.aliases().forEach(alias -> addUnique(byRequestName, alias, field));
      }
    }
    // A client that sends back a read-only field must not set another field with that Java name.
    fields.stream()
        .filter(JsonField::inReplies)
        .forEach(field -> byRequestName.putIfAbsent(field.name(), field));
    components.forEach(field -> byRequestName.putIfAbsent(field.javaName(), field));
    for (JsonField field : fields) {
      byRequestName.putIfAbsent(field.name(), field);
      field.aliases().forEach(alias -> byRequestName.putIfAbsent(alias, field));
    }
  }

  private void addUnique(Map<String, JsonField> names, String name, JsonField field) {
    JsonField other = names.putIfAbsent(name, field);
    if (other != null) {
      problems.add(
          new MappingProblem(
              MappingProblem.Kind.CONFLICT,
              members.location(field.javaName()),
              "the JSON name '" + name + "' is also used by " + other.javaName(),
              "give one of them another name with @JsonProperty, or remove the @JsonAlias"));
    }
  }

  /** Returns the shape that this mapping describes. */
  public CompositeShape shape() {
    return shape;
  }

  /** Returns all fields in the order in which they are written, including hidden fields. */
  public List<JsonField> fields() {
    return fields;
  }

  /** Returns one field for each of the {@link CompositeShape#components()}, in the same order. */
  public List<JsonField> components() {
    return components;
  }

  /** Returns the field of the component with the given Java name . */
  public Optional<JsonField> component(String name) {
    return find(components, name);
  }

  /** Returns the field of a reply with the given Java name . */
  public Optional<JsonField> replyField(String name) {
    return find(fields.stream().filter(JsonField::inReplies).toList(), name);
  }

  private static Optional<JsonField> find(List<JsonField> candidates, String name) {
    return candidates.stream().filter(field -> field.javaName().equals(name)).findFirst();
  }

  /** Returns the fields by every name that a request may use: JSON name, alias and Java name. */
  public Map<String, JsonField> byRequestName() {
    return Collections.unmodifiableMap(byRequestName);
  }

  /** Returns whether a request may contain fields that the type does not have. */
  public boolean ignoresUnknownFields() {
    return rules.ignoresUnknownFields();
  }

  /** Returns the names that {@code JsonIgnoreProperties} lists. */
  public List<String> ignoredNames() {
    return rules.ignoredNames();
  }

  /** Returns whether a request may contain the given field although the type does not have it. */
  public boolean ignores(String unknownName) {
    return ignoresUnknownFields() || rules.excludesFromRequests(Set.of(unknownName));
  }

  List<MappingProblem> problems() {
    List<MappingProblem> all = new ArrayList<>(problems);
    for (Executable creator : members.creators) {
      for (Parameter parameter : creator.getParameters()) {
        JacksonAnnotations.on(List.of(parameter))
            .find("JsonProperty")
            .map(annotation -> annotation.text("value"))
            .filter(name -> members.type.isRecord() && !name.isEmpty() && !isKnown(name))
            .ifPresent(name -> all.add(unknownParameter(name)));
      }
    }
    return all;
  }

  private boolean isKnown(String name) {
    return byRequestName.containsKey(name)
        || members.fields.stream().anyMatch(field -> field.getName().equals(name));
  }

  private MappingProblem unknownParameter(String name) {
    return new MappingProblem(
        MappingProblem.Kind.REQUEST_DIFFERENCE,
        members.type.getSimpleName(),
        "the @JsonCreator parameter '"
            + name
            + "' is not a component, and a record is created with its canonical constructor",
        "put @JsonProperty(\"" + name + "\") on a component");
  }
}
