package io.actormesh.runtime.contract;

import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;

/** A reader that derives a {@link Shape} from a Java type. Each contract uses its own instance. */
final class ShapeReader {
  private final ContractFindings findings;
  private final TypeResolver resolver;
  private final Map<ResolvedType, UnionShape> unions = new LinkedHashMap<>();
  private final Map<ResolvedType, CompositeShape> composites = new LinkedHashMap<>();
  private final CompositeReader compositeReader;
  private final Subtypes subtypes;
  private final UncarriedFields uncarried;
  private final ConversionReader converted;
  private final Optional<ReferenceReader> references;

  /** Creates a reader for stored types, which cannot contain actor references. */
  ShapeReader(Subtypes subtypes, Conversions conversions, ContractFindings findings) {
    this(subtypes, conversions, findings, self -> Optional.empty());
  }

  /** Creates a reader for the messages of a service. */
  ShapeReader(String service, Subtypes subtypes, ContractTypes types, ContractFindings findings) {
    this(
        subtypes,
        types.conversions(),
        findings,
        self -> Optional.of(new ReferenceReader(service, self, subtypes, types, findings)));
  }

  private ShapeReader(
      Subtypes subtypes,
      Conversions conversions,
      ContractFindings findings,
      Function<ShapeReader, Optional<ReferenceReader>> references) {
    this.findings = findings;
    this.subtypes = subtypes;
    this.resolver = new TypeResolver(conversions, findings);
    this.uncarried = new UncarriedFields(subtypes, conversions);
    this.converted = new ConversionReader(this, conversions, uncarried, findings);
    this.compositeReader = new CompositeReader(this, resolver, findings);
    this.references = references.apply(this);
  }

  /**
   * Reads the shape of a reply or stream element. In these positions, {@code Done} and {@code
   * NotUsed} are allowed and represent an empty value.
   */
  Optional<Shape> readReply(Type type, String location) {
    return resolver
        .resolve(TypeResolver.boundOf(type), Map.of(), location)
        .flatMap(resolved -> readReply(resolved, location));
  }

  Optional<Shape> readReply(ResolvedType type, String location) {
    if (type.raw() == Done.class) {
      return Optional.of(new Shape.Nothing(Done.class, Done.getInstance()));
    }
    if (type.raw() == NotUsed.class) {
      return Optional.of(new Shape.Nothing(NotUsed.class, NotUsed.getInstance()));
    }
    return readRoot(type, location);
  }

  private Optional<Shape> readRoot(ResolvedType type, String location) {
    // A reply, a stream element or an event that is declared as Object is usually a record, which
    // an untyped value cannot hold.
    if (converted.isUntyped(type.raw())) {
      UnsupportedType.report(type.raw(), location, findings);
      return Optional.empty();
    }
    return read(type, location).map(shape -> converted.asRoot(type, shape));
  }

  /**
   * Reads the shape of a type. If the type is not supported, records a finding and returns empty.
   */
  Optional<Shape> read(Type type, Map<TypeVariable<?>, ResolvedType> variables, String location) {
    return resolver
        .resolve(type, variables, location)
        .flatMap(resolved -> readRoot(resolved, location));
  }

  /**
   * Reads the shape of a record component. Unlike {@link #read(Type, Map, String)}, this method
   * accepts a nested {@code Optional}, which distinguishes a null field from an omitted field. Only
   * record components can be omitted.
   */
  Optional<Shape> readComponent(
      Type type, Map<TypeVariable<?>, ResolvedType> variables, String location) {
    return resolver
        .resolve(type, variables, location)
        .flatMap(
            resolved ->
                isNestedOptional(resolved)
                    ? readOptional(resolved.arguments().get(0).arguments().get(0), location)
                        .map(Shape.Maybe::new)
                    : read(resolved, location));
  }

  TypeLayout layoutOf(Class<?> type) {
    return TypeLayout.of(type, uncarried);
  }

  CompositeShape readMessage(Class<?> message, TypeLayout layout, SuppliedComponents supplied) {
    CompositeShape shape = new CompositeShape(new ResolvedType(message, List.of()));
    compositeReader.completeMessage(shape, layout, supplied, message.getSimpleName());
    FormerNameRules.checkFields(shape, findings);
    return shape;
  }

  /** Reads a reply type that has only some of its subtypes as members. */
  Shape readUnionOf(Class<?> raw, List<Class<?>> members, String location) {
    ResolvedType type = new ResolvedType(raw, List.of());
    UnionShape shape = new UnionShape(type);
    new UnionReader(this, findings).complete(shape, type, members, location);
    return shape;
  }

  /** Returns whether an {@code ActorRef} in the types read so far accepts messages of the type. */
  boolean isSentToReference(Class<?> type) {
    return references.filter(reader -> reader.accepts(type)).isPresent();
  }

  /**
   * Reports infinitely recursive records, which can never be instantiated. Must be called after all
   * types have been read.
   */
  void checkRecursion() {
    List<Shape> all = new ArrayList<>(unions.values());
    all.addAll(composites.values());
    all.addAll(converted.wrappers());
    NestingDepth depths = new NestingDepth(all);
    for (Shape shape : all) {
      if (!depths.isFinite(shape)) {
        findings.add(
            shape.rawType().getSimpleName(),
            "the type always contains itself, so it cannot be instantiated",
            "wrap the recursive component in Optional or List, or annotate it with @Nullable");
      } else if (shape instanceof UnionShape union) {
        union.completeSimplest(depths.shallowestMember(union));
      }
    }
  }

  Optional<Shape> read(ResolvedType type, String location) {
    Class<?> raw = type.raw();
    if (converted.converts(raw)) {
      return converted.read(type, location);
    }
    if (converted.isUntyped(raw)) {
      return converted.readUntyped(type, location);
    }
    Optional<Shape> scalar = Scalars.shapeOf(raw);
    if (scalar.isPresent()) {
      return scalar;
    }
    if (raw.isEnum()) {
      return Optional.of(enumShape(raw));
    }
    if (raw == ActorRef.class && references.isPresent()) {
      return references.get().read(type, location);
    }
    if (Containers.kindOf(raw).isPresent()) {
      return readContainer(type, location);
    }
    return readStructured(type, location);
  }

  private Shape enumShape(Class<?> raw) {
    Shape.Constants shape =
        new Shape.Constants(
            raw, Arrays.stream(raw.getEnumConstants()).<Enum<?>>map(c -> (Enum<?>) c).toList());
    FormerNameRules.checkConstants(shape, findings);
    return shape;
  }

  private Optional<Shape> readContainer(ResolvedType type, String location) {
    Class<?> raw = Containers.kindOf(type.raw()).orElseThrow();
    if (raw == Map.class) {
      return readMap(type, location);
    }
    ResolvedType argument = type.arguments().get(0);
    if (raw == Optional.class) {
      return readOptional(argument, location);
    }
    return read(argument, location + "[]").map(element -> new Shape.Items(raw, element));
  }

  private Optional<Shape> readOptional(ResolvedType argument, String location) {
    if (argument.raw() == Optional.class) {
      findings.add(
          location,
          "nested Optional is not supported here",
          "use a single Optional; only a record component can nest two, to distinguish null from an"
              + " omitted field");
      return Optional.empty();
    }
    return read(argument, location).map(Shape.Maybe::new);
  }

  private static boolean isNestedOptional(ResolvedType type) {
    return type.raw() == Optional.class && type.arguments().get(0).raw() == Optional.class;
  }

  private Optional<Shape> readMap(ResolvedType type, String location) {
    ResolvedType key = type.arguments().get(0);
    Optional<Shape> value = read(type.arguments().get(1), location + "{}");
    Optional<Shape> keys = converted.readKey(key, location);
    if (keys.isEmpty()) {
      findings.add(
          location,
          "unsupported map key type " + key,
          TypeReplacements.of(key.raw())
              .orElse(
                  "use a key type with a text form, such as a String, an enum, a number, a"
                      + " date or a UUID; use a List of records; or "
                      + UnsupportedType.conversionAdvice(key.raw())));
      return Optional.empty();
    }
    return keys.flatMap(k -> value.map(v -> new Shape.Entries(k, v)));
  }

  /** Returns whether values of the type can have several classes that a contract can carry. */
  boolean isUnion(Class<?> raw) {
    return PlainClasses.isSupported(raw)
        && !converted.converts(raw)
        && (!PlainClasses.isConcrete(raw) || subtypes.of(raw).size() > 1);
  }

  /**
   * Reads the shape of a record, class or interface. The shape is cached before it is completed,
   * because the type may be recursive.
   */
  private Optional<Shape> readStructured(ResolvedType type, String location) {
    if (!isUnion(type.raw())) {
      return readComposite(type, location).map(Shape.class::cast);
    }
    UnionShape shape = unions.get(type);
    if (shape == null) {
      shape = new UnionShape(type);
      unions.put(type, shape);
      new UnionReader(this, findings).complete(shape, type, subtypes.of(type.raw()), location);
    }
    return Optional.of(shape);
  }

  /** Reads the shape of the direct instances of a record, class or enum. */
  Optional<CompositeShape> readComposite(ResolvedType type, String location) {
    if (converted.converts(type.raw())) {
      return converted.read(type, location).map(CompositeShape.class::cast);
    }
    if (!PlainClasses.isSupported(type.raw())) {
      UnsupportedType.report(type.raw(), location, findings);
      return Optional.empty();
    }
    CompositeShape shape = composites.get(type);
    if (shape == null) {
      shape = new CompositeShape(type);
      composites.put(type, shape);
      compositeReader.complete(shape, type, location);
      FormerNameRules.checkFields(shape, findings);
    }
    return Optional.of(shape);
  }
}
