package io.actormesh.runtime.contract;

import io.actormesh.runtime.contract.CompositeShape.Component;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A reader that collects the properties of a record, class or enum into a {@link CompositeShape}.
 */
final class CompositeReader {

  private final ShapeReader shapes;
  private final TypeResolver resolver;
  private final ContractFindings findings;

  CompositeReader(ShapeReader shapes, TypeResolver resolver, ContractFindings findings) {
    this.shapes = shapes;
    this.resolver = resolver;
    this.findings = findings;
  }

  /**
   * Completes the shape of a message. Its reply reference and its streams are skipped, because
   * {@link ReplyReader} and {@link StreamReader} validate them.
   */
  void completeMessage(
      CompositeShape shape, TypeLayout layout, SuppliedComponents supplied, String location) {
    complete(shape, new ResolvedType(shape.rawType(), List.of()), layout, supplied, location);
  }

  /** Completes the shape of a value that is nested in a message or reply. */
  void complete(CompositeShape shape, ResolvedType type, String location) {
    complete(shape, type, shapes.layoutOf(type.raw()), SuppliedComponents.EMPTY, location);
  }

  private void complete(
      CompositeShape shape,
      ResolvedType type,
      TypeLayout layout,
      SuppliedComponents supplied,
      String location) {
    Map<TypeVariable<?>, ResolvedType> variables = resolver.variablesOf(type, location);
    List<Property> properties = layout.properties();
    List<Component> components = new ArrayList<>();
    List<ComponentAdapter> adapters = new ArrayList<>();
    for (int i = 0; i < properties.size(); i++) {
      Property property = properties.get(i);
      // Skip every Source. If there is more than one, StreamReader reports the error.
      boolean isStream =
          supplied.argument() != SuppliedComponents.NONE && StreamTypes.isSource(property.type());
      if (!supplied.contains(i) && !isStream) {
        Optional<ComponentAdapter> adapter =
            shapes
                .readComponent(property.type(), variables, location + "." + property.name())
                .map(ComponentAdapter::of);
        if (adapter.isPresent()) {
          adapters.add(adapter.get());
          components.add(component(property, i, adapter.get().form()));
        }
      }
    }
    checkTags(components, location);
    List<Declaration> declarations =
        components.stream()
            .map(component -> properties.get(component.index()).declaration())
            .toList();
    shape.complete(
        components, declarations, adapters, access(type.raw(), layout, supplied, location));
  }

  private static Component component(Property property, int index, Shape shape) {
    boolean required = !hasEmptyValue(shape) && !property.isOptional();
    return new Component(
        property.name(), property.type(), shape, required, WireNames.tag(property.name()), index);
  }

  static boolean hasEmptyValue(Shape shape) {
    return shape instanceof Shape.Maybe
        || shape instanceof Shape.Items
        || shape instanceof Shape.Entries;
  }

  private void checkTags(List<Component> components, String location) {
    Map<Integer, String> names = new HashMap<>();
    for (Component component : components) {
      @Nullable String other = names.put(component.tag(), component.name());
      if (other != null && !other.equals(component.name())) {
        findings.add(
            location,
            "components " + other + " and " + component.name() + " hash to the same wire tag",
            "rename one of them");
      }
    }
  }

  /** Returns the method handles for a type, or null after reporting why it has none. */
  private @Nullable RecordAccess access(
      Class<?> type, TypeLayout layout, SuppliedComponents supplied, String location) {
    try {
      return layout.check(location, findings) ? RecordAccess.of(layout, supplied) : null;
    } catch (ReflectiveOperationException | InaccessibleObjectException e) {
      findings.add(
          location,
          type.getSimpleName() + " is not accessible: " + e.getMessage(),
          "make it public, or open its package to io.actormesh.runtime");
      return null;
    }
  }
}
