package io.actormesh.grpc.schema;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.ExternalValues;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.ingress.route.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A component of a message that a route binds to the entity key.
 *
 * @param position the position in {@link Operation#fields()}
 */
record KeyComponent(int position, String name, Function<String, Object> parser) {

  static <C> List<KeyComponent> of(Operation<C> operation, List<Route<C>> routes) {
    Set<String> keys =
        routes.stream()
            .filter(route -> route.operation().equals(operation))
            .flatMap(route -> route.request().entityKey().stream())
            .collect(Collectors.toSet());
    List<CompositeShape.Component> components = operation.message().components();
    List<KeyComponent> found = new ArrayList<>();
    for (int i = 0; i < components.size(); i++) {
      CompositeShape.Component component = components.get(i);
      if (keys.contains(component.name())) {
        found.add(
            new KeyComponent(
                i, component.name(), ExternalValues.parser(component.shape()).orElseThrow()));
      }
    }
    return List.copyOf(found);
  }

  /** Throws a {@link CodecException} unless the component's value is the key. */
  void check(@Nullable Object value, String key) {
    try {
      Object content = value instanceof Optional<?> optional ? optional.orElse(null) : value;
      if (!parser.apply(key).equals(content)) {
        throw FieldProblem.unreadable(
            "must equal the metadata entry " + ServiceSchema.KEY_METADATA);
      }
    } catch (FieldProblem problem) {
      throw problem.inField(Identifiers.snakeCase(name)).toCodecException();
    }
  }
}
