package io.actormesh.runtime.codec.mapping;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.contract.Shape;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The JSON values of the constants of an enum. Instances are cached and immutable. */
public final class EnumMapping {
  private static final Shape.Scalar STRING = new Shape.Scalar(String.class, "string");

  private static final ClassValue<EnumMapping> CACHE =
      new ClassValue<>() {
        @Override
        protected EnumMapping computeValue(Class<?> type) {
          return new EnumMapping(type);
        }
      };

  private final ClassMembers members;
  private final List<Enum<?>> constants;
  private final Shape.Scalar shape;
  private final List<Object> values;
  private final Map<String, Enum<?>> byText = new HashMap<>();
  private final List<MappingProblem> problems = new ArrayList<>();

  private EnumMapping(Class<?> type) {
    this.members = ClassMembers.of(type);
    this.constants = Stream.of(type.getEnumConstants()).<Enum<?>>map(c -> (Enum<?>) c).toList();
    Map<String, JacksonAnnotations> annotations = new HashMap<>();
    for (Field field : type.getFields()) {
      annotations.put(field.getName(), JacksonAnnotations.on(List.of(field)));
    }
    Optional<Conversion> value = jsonValue();
    this.shape = value.map(found -> (Shape.Scalar) found.shape()).orElse(STRING);
    List<Object> found = new ArrayList<>();
    for (Enum<?> constant : constants) {
      JacksonAnnotations declared = requireNonNull(annotations.get(constant.name()));
      Object json =
          value
              .map(each -> each.function().apply(constant))
              .orElseGet(() -> name(constant, declared));
      found.add(json);
      addUnique(json.toString(), constant);
      declared
          .find("JsonAlias")
          .ifPresent(alias -> alias.texts("value").forEach(text -> addUnique(text, constant)));
      problems.addAll(
          UnsupportedAnnotations.ofConstant(members.location(constant.name()), declared));
    }
    this.values = List.copyOf(found);
    constants.forEach(constant -> byText.putIfAbsent(constant.name(), constant));
  }

  /** Returns the mapping of an enum. */
  public static EnumMapping of(Shape.Constants shape) {
    return CACHE.get(shape.rawType());
  }

  private static String name(Enum<?> constant, JacksonAnnotations annotations) {
    return annotations
        .find("JsonProperty")
        .map(annotation -> annotation.text("value"))
        .filter(name -> !name.isEmpty())
        .orElse(constant.name());
  }

  private Optional<Conversion> jsonValue() {
    ValueMapping.Accessor accessor =
        ValueMapping.accessors(members).stream().findFirst().orElse(null);
    if (accessor == null) {
      return Optional.empty();
    }
    Optional<Conversion> conversion =
        members
            .shapeOf(accessor.type())
            .filter(EnumMapping::isSimple)
            .filter(found -> constants.stream().allMatch(c -> accessor.reader().apply(c) != null))
            .map(found -> new Conversion(found, accessor.reader()));
    if (conversion.isEmpty()) {
      problems.add(
          new MappingProblem(
              MappingProblem.Kind.DIFFERENCE,
              members.location(accessor.name()),
              "@JsonValue has no effect, so JSON contains the names of the constants",
              "declare it as a String, a number or a boolean, and never return null"));
    }
    return conversion;
  }

  private static boolean isSimple(Shape shape) {
    Class<?> type = shape.rawType();
    return type.isPrimitive()
        || Number.class.isAssignableFrom(type)
        || List.of(String.class, Boolean.class, Character.class).contains(type);
  }

  private void addUnique(String text, Enum<?> constant) {
    Enum<?> other = byText.putIfAbsent(text, constant);
    if (other != null && !other.equals(constant)) {
      problems.add(
          new MappingProblem(
              MappingProblem.Kind.CONFLICT,
              members.location(constant.name()),
              "the JSON value '" + text + "' is also used by " + other.name(),
              "give each constant its own @JsonProperty, @JsonAlias or @JsonValue"));
    }
  }

  /** Returns the shape of the JSON values: a string, a number or a boolean. */
  public Shape.Scalar shape() {
    return shape;
  }

  /** Returns the JSON values in the order of the constants. */
  public List<Object> values() {
    return values;
  }

  /** Returns the JSON value of a constant. */
  @SuppressWarnings("EnumOrdinal") // The list has one value for each constant, in the same order.
  public Object valueOf(Enum<?> constant) {
    return values.get(constant.ordinal());
  }

  /** Returns the text forms of the JSON values, which parameters and map keys use. */
  public List<String> texts() {
    return values.stream().map(Object::toString).toList();
  }

  /** Returns the constant with the given JSON value, alias or Java name, or null. */
  public @Nullable Enum<?> find(String text) {
    return byText.get(text);
  }

  /** Returns the {@code JsonCreator} method, which converts the values that are not found. */
  public Optional<Conversion> creator() {
    return ValueMapping.delegatingCreator(members, true)
        .filter(Method.class::isInstance)
        .flatMap(
            creator ->
                members
                    .shapeOf(creator.getParameterTypes()[0])
                    .filter(EnumMapping::isSimple)
                    .map(parameter -> new Conversion(parameter, Invocations.creator(creator))));
  }

  List<MappingProblem> problems() {
    List<MappingProblem> all = new ArrayList<>(problems);
    for (Field field : members.fields) {
      all.addAll(ofMember(field, field.getName()));
    }
    for (Method method : members.methods) {
      all.addAll(ofMember(method, method.getName() + "()"));
    }
    return all;
  }

  private List<MappingProblem> ofMember(AnnotatedElement member, String name) {
    return UnsupportedAnnotations.ofOtherMember(
        members.location(name), JacksonAnnotations.on(List.of(member)));
  }
}
