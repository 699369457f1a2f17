package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.codec.mapping.JsonField;
import io.actormesh.runtime.codec.mapping.ObjectMapping;
import io.actormesh.runtime.codec.mapping.ValueMapping;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A path of components, such as {@code user.name}, that leads from a message or reply to a nested
 * value. Optionals along the path are unwrapped. Immutable.
 */
final class ValuePath {

  private record Step(CompositeShape owner, JsonField field) {}

  private final List<Step> steps;
  private final Shape shape;

  private ValuePath(List<Step> steps, Shape shape) {
    this.steps = List.copyOf(steps);
    this.shape = shape;
  }

  /** Returns a path through a reply, or empty if a field does not exist or is hidden from JSON. */
  static Optional<ValuePath> inReply(Shape root, List<String> names) {
    return of(root, names, ObjectMapping::replyField);
  }

  /**
   * Returns a path through a message, or empty if a field does not exist or has a hidden value that
   * the client has not sent.
   *
   * @param bound selects the components of the message that the route binds by name
   */
  static Optional<ValuePath> inRequest(Shape message, List<String> names, Predicate<String> bound) {
    return of(
        message,
        names,
        (owner, name) ->
            owner
                .component(name)
                .filter(
                    field -> field.inRequests() || (owner.shape() == message && bound.test(name)))
                .or(() -> owner.replyField(name)));
  }

  private static Optional<ValuePath> of(
      Shape root,
      List<String> names,
      BiFunction<ObjectMapping, String, Optional<JsonField>> finder) {
    List<Step> steps = new ArrayList<>();
    Shape current = withoutOptional(root);
    for (String name : names) {
      ObjectMapping owner = mappingOf(current).orElse(null);
      JsonField field = owner == null ? null : finder.apply(owner, name).orElse(null);
      if (owner == null || field == null) {
        return Optional.empty();
      }
      steps.add(new Step(owner.shape(), field));
      current = withoutOptional(field.shape());
    }
    return Optional.of(new ValuePath(steps, current));
  }

  /** Returns the mapping of a shape that is an object in JSON. */
  private static Optional<ObjectMapping> mappingOf(Shape shape) {
    return withoutOptional(shape) instanceof CompositeShape composite
            && !ValueMapping.of(composite).annotated()
        ? Optional.of(ObjectMapping.of(composite))
        : Optional.empty();
  }

  /** Returns the shape of the values that {@link #get} returns. */
  Shape shape() {
    return shape;
  }

  /** Returns the paths of the reply's fields that branch off this path, such as {@code user.id}. */
  List<String> siblings() {
    List<String> siblings = new ArrayList<>();
    StringBuilder prefix = new StringBuilder();
    for (Step step : steps) {
      String selected = step.field().javaName();
      names(step.owner()).stream()
          .filter(name -> !name.equals(selected))
          .forEach(name -> siblings.add(prefix + name));
      prefix.append(selected).append('.');
    }
    return siblings;
  }

  /** Returns the value, or null if the path contains a null or an empty {@code Optional}. */
  @Nullable Object get(@Nullable Object root) {
    Object value = unwrap(root);
    for (int i = 0; i < steps.size() && value != null; i++) {
      value = unwrap(steps.get(i).field().value(steps.get(i).owner(), value));
    }
    return value;
  }

  /** Returns the position of the named component, or -1 if there is no such component. */
  static int indexOf(CompositeShape shape, String name) {
    List<Component> components = shape.components();
    for (int i = 0; i < components.size(); i++) {
      if (components.get(i).name().equals(name)) {
        return i;
      }
    }
    return -1;
  }

  /** Returns the Java names of the fields that replies contain, if the shape is a JSON object. */
  static List<String> names(Shape shape) {
    return mappingOf(shape).stream()
        .flatMap(mapping -> mapping.fields().stream())
        .filter(JsonField::inReplies)
        .map(JsonField::javaName)
        .toList();
  }

  private static Shape withoutOptional(Shape shape) {
    return shape instanceof Shape.Maybe maybe ? withoutOptional(maybe.value()) : shape;
  }

  private static @Nullable Object unwrap(@Nullable Object value) {
    return value instanceof Optional<?> optional ? unwrap(optional.orElse(null)) : value;
  }
}
