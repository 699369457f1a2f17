package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A path of components, such as {@code user.name}, that leads from a message or reply to a nested
 * value. Optionals along the path are unwrapped. Immutable.
 */
final class ValuePath {

  private record Step(CompositeShape owner, int index) {}

  private final List<Step> steps;
  private final Shape shape;

  private ValuePath(List<Step> steps, Shape shape) {
    this.steps = List.copyOf(steps);
    this.shape = shape;
  }

  /** Returns the path through the named components, or empty if one of them does not exist. */
  static Optional<ValuePath> of(Shape root, List<String> components) {
    List<Step> steps = new ArrayList<>();
    Shape current = withoutOptional(root);
    for (String name : components) {
      if (!(current instanceof CompositeShape owner) || indexOf(owner, name) < 0) {
        return Optional.empty();
      }
      int index = indexOf(owner, name);
      steps.add(new Step(owner, index));
      current = withoutOptional(owner.components().get(index).shape());
    }
    return Optional.of(new ValuePath(steps, current));
  }

  /** Returns the shape of the values that {@link #get} returns. */
  Shape shape() {
    return shape;
  }

  /** Returns the value, or null if the path contains a null or an empty {@code Optional}. */
  @Nullable Object get(@Nullable Object root) {
    Object value = unwrap(root);
    for (int i = 0; i < steps.size() && value != null; i++) {
      value = unwrap(steps.get(i).owner().value(value, steps.get(i).index()));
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

  /** Returns the component names, or an empty list if the shape has no components. */
  static List<String> names(Shape shape) {
    return withoutOptional(shape) instanceof CompositeShape composite
        ? composite.components().stream().map(Component::name).toList()
        : List.of();
  }

  private static Shape withoutOptional(Shape shape) {
    return shape instanceof Shape.Maybe maybe ? withoutOptional(maybe.value()) : shape;
  }

  private static @Nullable Object unwrap(@Nullable Object value) {
    return value instanceof Optional<?> optional ? unwrap(optional.orElse(null)) : value;
  }
}
