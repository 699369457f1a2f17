package io.actormesh.runtime.codec.mapping;

import io.actormesh.runtime.codec.mapping.JsonField.Input;
import io.actormesh.runtime.codec.mapping.JsonField.Output;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.Declaration;
import io.actormesh.runtime.contract.Shape;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the JSON fields of one property from its members and from the rules of its class. */
final class PropertyMapper {
  private final CompositeShape shape;
  private final ClassMembers owner;
  private final ClassRules rules;
  private final PropertyMembers property;
  private final String name;

  /**
   * All names under which a class annotation may list the property. Jackson compares only the JSON
   * name, and so reveals a renamed property that is listed under its Java name.
   */
  private final Set<String> names = new HashSet<>();

  PropertyMapper(
      CompositeShape shape, ClassMembers owner, ClassRules rules, PropertyMembers property) {
    this.shape = shape;
    this.owner = owner;
    this.rules = rules;
    this.property = property;
    this.name =
        property.explicitNames().stream()
            .findFirst()
            .orElseGet(() -> rules.translate(implicitName()));
    names.addAll(List.of(name, property.name));
    property.getters.forEach(getter -> PropertyMembers.beanName(getter).ifPresent(names::add));
  }

  /**
   * Returns the Java name, or {@code active} for a JavaBeans getter of a field {@code isActive}.
   */
  private String implicitName() {
    return property
        .getter()
        .filter(getter -> getter.getName().equals(property.name))
        .filter(getter -> !owner.type.isRecord() && !owner.isKotlin())
        .flatMap(PropertyMembers::beanName)
        .orElse(property.name);
  }

  /**
   * Returns the JSON fields of a component, normally one. If the getter's return type differs from
   * the component's type, or if the getter masks an ignored record component, a second field with
   * the same name is used for replies.
   */
  List<JsonField> component(int index, List<MappingProblem> problems) {
    Component component = shape.components().get(index);
    Declaration declaration = shape.declaration(index);
    Optional<Method> getter = componentGetter();
    // Operators read components directly, so an ignored one must be hidden from them as well.
    boolean masked = getter.isPresent() && owner.type.isRecord() && property.hasIgnoredField();
    boolean converted =
        masked || getter.filter(method -> !PropertyTypes.hasTypeOf(component, method)).isPresent();
    boolean readable =
        declaration.readable()
            || getter.isPresent()
            || property.isExplicitlyReadable()
            || rules.detectsAllFields();
    Output output = output(component.shape(), readable && !converted);
    Input input = input(component.shape(), declaration.writable());
    Function<Object, @Nullable Object> reader =
        getter.filter(method -> !converted).map(Invocations::reader).orElse(null);
    JsonField field =
        new JsonField(
            property.name,
            index,
            name,
            aliases(),
            component.shape(),
            input,
            masked ? Output.SECRET : output,
            input == Input.ACCEPTED && (component.required() || property.isRequired()),
            Inclusion.of(
                owner,
                property.all,
                component.shape(),
                reader == null ? instance -> shape.value(instance, index) : reader),
            reader);
    return converted && output != Output.SECRET
        ? Stream.concat(Stream.of(field), computed(getter.orElseThrow(), problems).stream())
            .toList()
        : List.of(field);
  }

  /**
   * Returns the method whose result replaces the component's value in replies. In a record, this is
   * an annotated getter other than the component's accessor.
   */
  private Optional<Method> componentGetter() {
    if (owner.type.isRecord()) {
      return property
          .annotatedGetters()
          .filter(method -> !method.getName().equals(property.name))
          .findFirst();
    }
    return property
        .getter()
        .filter(method -> rules.detects(method) || property.isExplicitlyReadable());
  }

  /** Returns the field of a getter, or empty if its type has no JSON form. */
  Optional<JsonField> computed(Method getter, List<MappingProblem> problems) {
    Optional<Shape> result = owner.shapeOf(getter.getGenericReturnType(), shape);
    if (result.isEmpty() && !isSecret() && !PropertyTypes.isIgnoredType(getter.getReturnType())) {
      problems.add(
          new MappingProblem(
              MappingProblem.Kind.REPLY_DIFFERENCE,
              owner.location(getter.getName() + "()"),
              "the getter is omitted from JSON, because its type "
                  + getter.getGenericReturnType().getTypeName()
                  + " is not supported",
              "return a type that a message can contain, or annotate the getter with @JsonIgnore"));
    }
    // A getter and a setter without a field of the same name would be a writable property in
    // Jackson.
    boolean hasSetter =
        property.field.filter(field -> !Modifier.isTransient(field.getModifiers())).isEmpty()
            && !property.setters.isEmpty()
            && !isExcludedFromRequests()
            && !property.access().equals("READ_ONLY");
    if (hasSetter) {
      problems.add(
          new MappingProblem(
              MappingProblem.Kind.REQUEST_DIFFERENCE,
              owner.location(property.setters.get(0).getName() + "()"),
              "requests cannot use the setter, because there is no field named " + property.name,
              "name the field after the setter, and do not make it transient"));
    }
    Function<Object, @Nullable Object> reader = Invocations.reader(getter);
    return result.map(
        found ->
            new JsonField(
                property.name,
                JsonField.COMPUTED,
                name,
                List.of(),
                found,
                hasSetter ? Input.REJECTED : Input.READ_ONLY,
                output(found, true),
                false,
                Inclusion.of(owner, property.all, found, reader),
                reader));
  }

  private List<String> aliases() {
    Stream<String> declared =
        property.all.all().stream()
            .filter(annotation -> annotation.name().equals("JsonAlias"))
            .flatMap(annotation -> annotation.texts("value").stream());
    return Stream.concat(property.explicitNames().stream(), declared)
        .filter(alias -> !alias.equals(name))
        .distinct()
        .toList();
  }

  /** Returns whether annotations exclude the property from both requests and replies. */
  boolean isExcluded() {
    return isExcludedFromReplies() && isExcludedFromRequests();
  }

  private boolean isExcludedFromReplies() {
    return property.isIgnoredInReplies()
        || rules.excludesFromReplies(names)
        || property.access().equals("WRITE_ONLY");
  }

  private boolean isExcludedFromRequests() {
    return property.isIgnoredInRequests() || rules.excludesFromRequests(names);
  }

  // A property that filters or masks its value cannot be exposed to clients, and is also hidden
  // from operators.
  private boolean isSecret() {
    return isExcludedFromReplies()
        || property.all.effective().stream().anyMatch(UnsupportedAnnotations::filtersProperties)
        || property.all.effective().stream().anyMatch(UnsupportedAnnotations::masksValue);
  }

  private Output output(Shape value, boolean readable) {
    if (isSecret() || PropertyTypes.hasIgnoredType(value)) {
      return Output.SECRET;
    }
    return readable ? Output.PUBLIC : Output.PRIVATE;
  }

  private Input input(Shape value, boolean writable) {
    if (isExcludedFromRequests() || PropertyTypes.hasIgnoredType(value)) {
      return isExcludedFromReplies() || PropertyTypes.hasIgnoredType(value)
          ? Input.IGNORED
          : Input.READ_ONLY;
    }
    if (property.access().equals("READ_ONLY")) {
      return Input.READ_ONLY;
    }
    return writable || property.isExplicit() || rules.detectsAllFields()
        ? Input.ACCEPTED
        : Input.REJECTED;
  }
}
