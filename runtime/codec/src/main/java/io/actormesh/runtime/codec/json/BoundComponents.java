package io.actormesh.runtime.codec.json;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.MapKeyText;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Compares the components of an existing message with the headers or cookies that a route binds to
 * them. Thread-safe.
 *
 * @param <C> the service's protocol
 */
public final class BoundComponents<C> {

  /**
   * A bound component.
   *
   * @param comparable returns the value to compare, because a class with a text form need not
   *     implement {@code equals}
   */
  private record Binding(
      int position,
      CompositeShape.Component component,
      MapKeyText parser,
      Function<@Nullable Object, @Nullable Object> comparable) {

    boolean isSame(@Nullable Object first, @Nullable Object second) {
      return Objects.deepEquals(comparable.apply(first), comparable.apply(second));
    }
  }

  private final Operation<C> operation;
  private final List<Binding> bindings = new ArrayList<>();

  /** Creates the comparison for the named components, which must have a text form. */
  public BoundComponents(Operation<C> operation, Collection<String> names) {
    this.operation = operation;
    List<CompositeShape.Component> components = operation.message().components();
    for (int i = 0; i < components.size(); i++) {
      CompositeShape.Component component = components.get(i);
      if (names.contains(component.name())) {
        MapKeyText parser = JsonParameters.parserFor(component.shape(), true).orElseThrow();
        bindings.add(new Binding(i, component, parser, comparable(component.shape())));
      }
    }
  }

  /**
   * Returns whether each bound component has the value that the route would give it.
   *
   * @param received the values of the request's headers and cookies, by component name
   */
  public boolean match(C message, Map<String, List<String>> received) {
    @Nullable Object[] fields = new @Nullable Object[operation.message().components().size()];
    Arrays.setAll(fields, i -> operation.value(message, i));
    try {
      boolean same = true;
      for (Binding binding : bindings) {
        Object expected = read(binding, received.get(binding.component().name()));
        same &=
            !CompositeShape.isMissing(expected)
                && binding.isSame(expected, fields[binding.position()]);
        fields[binding.position()] = expected;
      }
      if (same) {
        return true;
      }
      // The message's constructor may normalize a value, or supply a default.
      C rebuilt = operation.create(fields, operation.replyTo(message), operation.argument(message));
      return bindings.stream()
          .allMatch(
              binding ->
                  binding.isSame(
                      operation.value(rebuilt, binding.position()),
                      operation.value(message, binding.position())));
    } catch (RuntimeException invalid) {
      // The route would reject the request. The application's types may throw any exception.
      return false;
    }
  }

  private @Nullable Object read(Binding binding, @Nullable List<String> values) {
    CompositeShape.Component component = binding.component();
    if (values != null) {
      try {
        return JsonParameters.headerValue(component.shape(), binding.parser(), values, "header");
      } catch (FieldProblem problem) {
        // A route treats an empty text as absent if it is not a valid value.
        if (!values.equals(List.of(""))) {
          throw problem;
        }
      }
    }
    if (component.required()) {
      throw FieldProblem.unreadable("missing");
    }
    return ExternalValues.missingValue(operation.message(), binding.position());
  }

  private static Function<@Nullable Object, @Nullable Object> comparable(Shape shape) {
    if (shape instanceof Shape.Maybe maybe) {
      var content = comparable(maybe.value());
      return value -> value instanceof Optional<?> optional ? optional.map(content) : value;
    }
    if (shape instanceof Shape.Items items) {
      var element = comparable(items.element());
      return value -> {
        if (!(value instanceof Collection<?> elements)) {
          return value;
        }
        Collection<@Nullable Object> converted =
            items.rawType() == Set.class ? new HashSet<>() : new ArrayList<>();
        elements.forEach(each -> converted.add(element.apply(each)));
        return converted;
      };
    }
    Function<@Nullable Object, @Nullable String> text = JsonText.formatter(shape).orElse(null);
    return value -> text == null || value == null ? value : text.apply(value);
  }
}
