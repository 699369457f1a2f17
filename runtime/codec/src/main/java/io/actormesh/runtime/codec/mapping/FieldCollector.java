package io.actormesh.runtime.codec.mapping;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.Shape;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the JSON fields of a record or class, and the annotations that do not take effect. */
final class FieldCollector {
  final List<JsonField> fields = new ArrayList<>();
  final List<MappingProblem> problems = new ArrayList<>();

  private final CompositeShape shape;
  private final ClassMembers owner;
  private final ClassRules rules;

  /** The members that belong to a property found so far. */
  private final Set<AnnotatedElement> claimed = new HashSet<>();

  FieldCollector(CompositeShape shape, ClassMembers owner, ClassRules rules) {
    this.shape = shape;
    this.owner = owner;
    this.rules = rules;
    for (int i = 0; i < shape.components().size(); i++) {
      addComponent(i);
    }
    // The remaining fields are the reply reference and the streamed argument of a message.
    for (Field field : owner.fields) {
      if (!claimed.contains(field) && !Modifier.isTransient(field.getModifiers())) {
        claim(new PropertyMembers(owner, field.getName(), List.of()));
      }
    }
    for (Method method : owner.methods) {
      if (!claimed.contains(method) && PropertyMembers.isGetter(method)) {
        addIfProperty(method);
      }
    }
    owner.fields.forEach(field -> checkUnclaimed(field, field.getName()));
    owner.methods.forEach(method -> checkUnclaimed(method, method.getName() + "()"));
  }

  private void addComponent(int index) {
    Component component = shape.components().get(index);
    PropertyMembers property =
        new PropertyMembers(owner, component.name(), shape.declaration(index).annotations());
    PropertyMapper mapper = new PropertyMapper(shape, owner, rules, property);
    fields.addAll(mapper.component(index, problems));
    claim(property);
    check(property, mapper, Optional.of(component.shape()));
  }

  /**
   * Adds a getter that has no field. A record's getter needs an annotation, so that the JSON of a
   * record without annotations consists of its components.
   */
  private void addIfProperty(Method getter) {
    Optional<String> beanName = PropertyMembers.beanName(getter);
    PropertyMembers property =
        new PropertyMembers(owner, beanName.orElse(getter.getName()), List.of());
    boolean detected =
        beanName.isPresent()
            && Modifier.isPublic(getter.getModifiers())
            && !owner.type.isRecord()
            && rules.detects(getter);
    boolean special = Stream.of("JsonValue", "JsonAnyGetter").anyMatch(property.all::has);
    if (!special && (detected || property.isExplicitlyReadable())) {
      PropertyMapper mapper = new PropertyMapper(shape, owner, rules, property);
      Optional<JsonField> field = mapper.computed(getter, problems);
      field.ifPresent(fields::add);
      claim(property);
      check(property, mapper, field.map(JsonField::shape));
    }
  }

  private void claim(PropertyMembers property) {
    property.field.ifPresent(claimed::add);
    claimed.addAll(property.getters);
    claimed.addAll(property.setters);
  }

  private void check(PropertyMembers property, PropertyMapper mapper, Optional<Shape> value) {
    if (!mapper.isExcluded()) {
      problems.addAll(
          UnsupportedAnnotations.ofProperty(owner.location(property.name), property.all, value));
    }
  }

  private void checkUnclaimed(AnnotatedElement member, String name) {
    if (!claimed.contains(member)) {
      problems.addAll(
          UnsupportedAnnotations.ofOtherMember(
              owner.location(name), JacksonAnnotations.on(List.of(member))));
    }
  }
}
