package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.codec.json.JsonText;
import io.actormesh.runtime.codec.mapping.JsonField;
import io.actormesh.runtime.codec.mapping.ObjectMapping;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import io.actormesh.runtime.contract.UnknownSubclasses;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Extracts the value of one record component from stream elements as a string. Immutable. */
final class ElementText {

  private record Accessor(
      CompositeShape shape, JsonField field, Function<@Nullable Object, @Nullable String> format) {}

  private final Map<Class<?>, Accessor> accessors;

  private ElementText(Map<Class<?>, Accessor> accessors) {
    this.accessors = Map.copyOf(accessors);
  }

  /**
   * Creates an extractor for the named component. Returns empty unless at least one record type of
   * the elements has a scalar or enum component with that name that is visible in JSON.
   */
  static Optional<ElementText> of(Shape element, String component) {
    Map<Class<?>, Accessor> accessors = new HashMap<>();
    if (element instanceof CompositeShape shape) {
      find(shape, component, accessors);
    } else if (element instanceof UnionShape union) {
      union.members().forEach(member -> find(member.shape(), component, accessors));
    }
    return accessors.isEmpty() ? Optional.empty() : Optional.of(new ElementText(accessors));
  }

  /** Returns the component's value as a string, or null if the element has no such value. */
  @Nullable String of(Object element) {
    Accessor accessor = accessors.get(element.getClass());
    return accessor == null
        ? UnknownSubclasses.replace(element, accessors::containsKey).map(this::of).orElse(null)
        : accessor.format().apply(accessor.field().value(accessor.shape(), element));
  }

  private static void find(CompositeShape shape, String name, Map<Class<?>, Accessor> accessors) {
    JsonField field = ObjectMapping.of(shape).replyField(name).orElse(null);
    if (field != null) {
      JsonText.formatter(field.shape())
          .map(format -> new Accessor(shape, field, format))
          .ifPresent(
              accessor -> shape.valueClasses().forEach(type -> accessors.put(type, accessor)));
    }
  }
}
