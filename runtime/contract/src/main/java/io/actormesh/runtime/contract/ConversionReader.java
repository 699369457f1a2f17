package io.actormesh.runtime.contract;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A reader that derives the shapes of converted types. */
final class ConversionReader {

  private static final int MAX_CHAIN = 32;

  private final ShapeReader shapes;
  private final Conversions conversions;
  private final UncarriedFields uncarried;
  private final ContractFindings findings;
  private final Map<Class<?>, Optional<TypeConversion>> jsonValues = new HashMap<>();
  private final List<CompositeShape> wrappers = new ArrayList<>();
  private int depth;

  ConversionReader(
      ShapeReader shapes,
      Conversions conversions,
      UncarriedFields uncarried,
      ContractFindings findings) {
    this.uncarried = uncarried;
    this.shapes = shapes;
    this.conversions = conversions;
    this.findings = findings;
  }

  boolean converts(Class<?> type) {
    return conversionOf(type).isPresent();
  }

  private Optional<TypeConversion> conversionOf(Class<?> type) {
    return conversions.of(type).or(() -> jsonValues.computeIfAbsent(type, uncarried::jsonValueOf));
  }

  /** Returns the shapes that this reader has created. */
  List<CompositeShape> wrappers() {
    return wrappers;
  }

  Optional<Shape> read(ResolvedType type, String location) {
    return read(type, conversionOf(type.raw()).orElseThrow().form.apply(type), location);
  }

  /** Returns the shape of a map key, or empty if it has no text form. */
  Optional<Shape> readKey(ResolvedType type, String location) {
    Optional<Shape> key =
        conversions.of(type.raw()).isPresent() || Scalars.isMapKey(type.raw())
            ? shapes.read(type, location)
            : KeyForms.of(type.raw())
                .filter(form -> conversions.builtIn())
                .flatMap(form -> read(type, form, location));
    return key.filter(
        shape ->
            ComponentAdapter.of(shape).form() instanceof Shape.Constants
                || (ComponentAdapter.of(shape).form() instanceof Shape.Scalar scalar
                    && !scalar.rawType().isArray()));
  }

  /** Returns whether the type is {@code Object} and is carried as an {@link UntypedValue}. */
  boolean isUntyped(Class<?> type) {
    return type == Object.class && conversions.builtIn() && !converts(type);
  }

  Optional<Shape> readUntyped(ResolvedType type, String location) {
    return read(type, JsonTreeForms.UNTYPED, location);
  }

  /** Returns the shape of a value that is not a component, such as a reply. */
  Shape asRoot(ResolvedType type, Shape shape) {
    ComponentAdapter adapter = ComponentAdapter.of(shape);
    return adapter.converts() ? wrap(type, adapter, null) : shape;
  }

  private Optional<Shape> read(ResolvedType type, CarriedForm form, String location) {
    if (depth == MAX_CHAIN) {
      findings.add(
          location,
          "the conversion of " + type.raw().getName() + " leads back to itself",
          "convert it to a supported type");
      return Optional.empty();
    }
    depth++;
    Optional<Shape> carried = shapes.read(form.type(), location);
    depth--;
    return carried.map(shape -> wrap(type, ComponentAdapter.of(shape).after(form), form.json()));
  }

  private Shape wrap(ResolvedType type, ComponentAdapter adapter, @Nullable JsonForm json) {
    CompositeShape shape = CompositeShape.wrap(type, adapter, json);
    wrappers.add(shape);
    return shape;
  }
}
