package io.actormesh.grpc.schema;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.json.ExternalValues;
import io.actormesh.runtime.codec.json.JsonText;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.ingress.route.Route;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A component of a message that a route binds to the entity key. Immutable. */
final class KeyComponent {
  private final int position;
  private final String fieldName;
  private final Function<String, Object> parser;

  /** Returns the value to compare. A class with a text form need not implement {@code equals}. */
  private final Function<@Nullable Object, ? extends @Nullable Object> comparable;

  private KeyComponent(int position, CompositeShape.Component component) {
    Shape shape = component.shape();
    while (shape instanceof Shape.Maybe maybe) {
      shape = maybe.value();
    }
    this.position = position;
    this.fieldName = Identifiers.snakeCase(component.name());
    this.parser = ExternalValues.parser(shape).orElseThrow();
    Function<@Nullable Object, @Nullable Object> identity = value -> value;
    Function<@Nullable Object, @Nullable String> text = JsonText.formatter(shape).orElse(null);
    this.comparable = text == null ? identity : text;
  }

  /** Returns the components that the routes of an operation bind to the entity key. */
  static <C> List<KeyComponent> of(Operation<C> operation, List<Route<C>> routes) {
    Set<String> keys =
        routes.stream()
            .flatMap(route -> route.request().entityKey().stream())
            .collect(Collectors.toSet());
    List<CompositeShape.Component> components = operation.message().components();
    return IntStream.range(0, components.size())
        .filter(i -> keys.contains(components.get(i).name()))
        .mapToObj(i -> new KeyComponent(i, components.get(i)))
        .toList();
  }

  /** Returns the position in {@link Operation#fields()}. */
  int position() {
    return position;
  }

  /** Throws a {@link CodecException} unless the component's value is the key. */
  void check(@Nullable Object value, String key) {
    Object content = value;
    while (content instanceof Optional<?> optional) {
      content = optional.orElse(null);
    }
    try {
      if (!Objects.equals(comparable.apply(parser.apply(key)), comparable.apply(content))) {
        throw FieldProblem.unreadable(
            "must equal the metadata entry " + ServiceSchema.KEY_METADATA);
      }
    } catch (RuntimeException thrown) {
      throw FieldProblem.whileReading(thrown).inField(fieldName).toCodecException();
    }
  }
}
