package io.actormesh.validation;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A value without its containers.
 *
 * @param containers the optionals, collections and maps around the value, outermost first
 * @param value the shape inside the innermost container
 */
record Content(List<Shape> containers, Shape value) {

  static Content of(Shape shape) {
    List<Shape> containers = new ArrayList<>();
    Shape current = shape;
    for (Shape inner = inner(current); inner != current; inner = inner(current)) {
      containers.add(current);
      current = inner;
    }
    return new Content(containers, current);
  }

  /** Returns the element of a container, or the argument if it is not a container. */
  private static Shape inner(Shape shape) {
    if (shape instanceof Shape.Maybe maybe) {
      return maybe.value();
    }
    if (shape instanceof Shape.Items items) {
      return items.element();
    }
    if (shape instanceof Shape.Entries entries) {
      return entries.value();
    }
    if (shape instanceof CompositeShape wrapper && wrapper.isWrapper()) {
      Shape form = wrapper.components().get(0).shape();
      return form instanceof CompositeShape || inner(form) == form ? shape : inner(form);
    }
    return shape;
  }

  /** Returns the records and classes that the value can be. */
  List<CompositeShape> objects() {
    if (value instanceof UnionShape union) {
      return union.members().stream().map(UnionShape.Member::shape).toList();
    }
    return value instanceof CompositeShape composite ? List.of(composite) : List.of();
  }

  /** Puts a value into JDK containers that have the structure of {@link #containers}. */
  Object wrap(Object innermost) {
    Object result = innermost;
    for (int i = containers.size() - 1; i >= 0; i--) {
      Shape container = containers.get(i);
      result =
          container instanceof Shape.Maybe
              ? Optional.of(result)
              : container instanceof Shape.Entries ? Map.of("", result) : List.of(result);
    }
    return result;
  }

  /** Returns whether a provider treats the declared class like the result of {@link #wrap}. */
  boolean isStandardContainer(Class<?> declared) {
    return (!containers.isEmpty() && containers.get(0) instanceof Shape.Entries)
        ? Map.class.isAssignableFrom(declared)
        : declared.isArray()
            || declared == Optional.class
            || Iterable.class.isAssignableFrom(declared);
  }
}
