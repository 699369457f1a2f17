package io.actormesh.runtime.contract;

import static java.util.Objects.requireNonNull;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The shape of a value that consists of named components: a record, a plain class, or an enum that
 * is a message or a member of a union. The shape may be recursive, so instances are compared by
 * identity.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class CompositeShape implements Shape {
  /**
   * A value for {@link #create} that leaves an {@linkplain Declaration#assigned() assigned} field
   * as the constructor has set it, or selects the {@linkplain Declaration#hasDefault() default
   * argument} of a constructor parameter.
   */
  public static final Object INITIAL_VALUE = new Object();

  /**
   * The default of a component for which the input has no value.
   *
   * @param unknownToWriter whether the writer's version of the type lacks the component, so that
   *     the field's initial value takes precedence
   */
  record Missing(@Nullable Object value, boolean unknownToWriter) {}

  private final Class<?> rawType;
  private final boolean plainClass;
  private final List<Class<?>> typeArguments;
  private List<Declaration> declarations = List.of();
  private List<Component> components = List.of();
  private @Nullable RecordAccess access;

  /** The adapter of each component, or null if no component is converted. */
  private ComponentAdapter @Nullable [] adapters;

  private boolean wrapper;
  private volatile boolean subclassReported;
  private @Nullable JsonForm jsonForm;

  /**
   * A component of a record. The reply reference and the streamed argument of a message are not
   * represented as components.
   *
   * @param name the name of the component in Java, on the wire and in JSON
   * @param type the declared type
   * @param shape the shape of the component's value
   * @param required whether the component must be present when JSON is parsed strictly
   * @param tag a stable number derived from the name; it is unique within the record, and its low
   *     three bits are zero
   * @param index the position among all components of the Java record
   * @hidden
   */
  public record Component(
      String name, Type type, Shape shape, boolean required, int tag, int index) {}

  CompositeShape(ResolvedType type) {
    this.rawType = type.raw();
    this.plainClass = !rawType.isRecord() && !rawType.isEnum();
    this.typeArguments = type.flatArguments();
  }

  /**
   * Sets the components. They cannot be passed to the constructor because a record may contain
   * itself. Called once, before the shape is published.
   */
  void complete(
      List<Component> recordComponents,
      List<Declaration> componentDeclarations,
      List<ComponentAdapter> componentAdapters,
      @Nullable RecordAccess recordAccess) {
    if (componentAdapters.stream().anyMatch(ComponentAdapter::converts)) {
      adapters = componentAdapters.toArray(ComponentAdapter[]::new);
    }
    declarations = List.copyOf(componentDeclarations);
    components = List.copyOf(recordComponents);
    access = recordAccess;
  }

  /** Returns the shape of a converted value, whose only component is the carried form. */
  static CompositeShape wrap(ResolvedType type, ComponentAdapter adapter, @Nullable JsonForm json) {
    CompositeShape shape = new CompositeShape(type);
    shape.wrapper = true;
    shape.jsonForm = json;
    Shape form = adapter.form();
    shape.complete(
        List.of(
            new Component(
                "value",
                form.rawType(),
                form,
                !CompositeReader.hasEmptyValue(form),
                WireNames.tag("value"),
                0)),
        List.of(new Declaration(List.of(), true, true, false)),
        List.of(adapter),
        RecordAccess.identity());
    return shape;
  }

  /**
   * Returns whether this is a converted value, whose class must not be inspected. It occurs where
   * no enclosing component can convert it, if it has its own {@link #jsonForm}, or if it is a file.
   */
  public boolean isWrapper() {
    return wrapper;
  }

  public Optional<JsonForm> jsonForm() {
    return Optional.ofNullable(jsonForm);
  }

  ComponentAdapter wrapped() {
    return requireNonNull(adapters)[0];
  }

  /** Returns whether the shape of a component describes its carried form, not its declared type. */
  public boolean isConverted(int component) {
    return adapters != null && adapters[component].converts();
  }

  /** Converts a value of a component's declared type to the component's shape. */
  public @Nullable Object toForm(int component, @Nullable Object value) {
    return adapters == null || value == null ? value : adapters[component].to().apply(value);
  }

  private @Nullable Object[] fromForms(@Nullable Object[] values) {
    if (adapters == null) {
      return values;
    }
    if (wrapper && values[0] == null) {
      throw new IllegalArgumentException("the value is missing");
    }
    @Nullable Object[] declared = new Object[values.length];
    for (int i = 0; i < declared.length; i++) {
      try {
        declared[i] = adapters[i].argument(values[i]);
      } catch (RuntimeException e) {
        throw wrapper
            ? e
            : new IllegalArgumentException(components.get(i).name() + ": " + e.getMessage(), e);
      }
    }
    return declared;
  }

  @Override
  public Class<?> rawType() {
    return rawType;
  }

  /** Returns the classes of the type arguments, including nested arguments, in source order. */
  public List<Class<?>> typeArguments() {
    return typeArguments;
  }

  /** Returns the components in declaration order. */
  public List<Component> components() {
    return components;
  }

  /** Returns the declaration of the component at the given position in {@link #components()}. */
  public Declaration declaration(int component) {
    return declarations.get(component);
  }

  /**
   * Returns the classes that values of this shape can have. An enum constant with a body is an
   * instance of an anonymous subclass.
   */
  public Set<Class<?>> valueClasses() {
    return rawType.isEnum()
        ? Stream.of(rawType.getEnumConstants())
            .map(Object::getClass)
            .collect(Collectors.toUnmodifiableSet())
        : Set.of(rawType);
  }

  /**
   * Creates an instance of the record.
   *
   * @param values one value for each of the {@link #components()}, in the same order
   * @throws RuntimeException if the record's constructor throws
   */
  public Object create(@Nullable Object[] values) {
    return create(values, null, null);
  }

  /**
   * Recreates a value that was sent or stored. Unlike after {@link #create}, the fields of a plain
   * class have the given values, whatever its constructor and setters make of them.
   */
  public Object restore(@Nullable Object[] values) {
    return restore(values, null, null);
  }

  /**
   * Returns {@link #restore(Object[])} with the reply reference and the stream of another instance,
   * which the constructor of a message may require.
   */
  public Object restoreLike(Object instance, @Nullable Object[] values) {
    return restore(values, replyTo(instance), argument(instance));
  }

  /** Marks a default for {@link #restore}, which the constructor may replace with its own. */
  public @Nullable Object missing(@Nullable Object defaultValue) {
    return isPlainClass() ? new Missing(defaultValue, false) : defaultValue;
  }

  /**
   * Returns the argument of {@link #restore} for a component that the writer's version of the type
   * lacks. It selects the field's initial value, or the default if there is none.
   */
  public @Nullable Object initialOr(int component, @Nullable Object defaultValue) {
    if (isPlainClass()) {
      return new Missing(defaultValue, true);
    }
    return declaration(component).hasDefault() ? INITIAL_VALUE : defaultValue;
  }

  /** Returns whether an argument of {@link #restore} represents a value that the input lacks. */
  public static boolean isMissing(@Nullable Object argument) {
    return argument instanceof Missing || argument == INITIAL_VALUE;
  }

  /** Returns whether the type is neither a record nor an enum. */
  public boolean isPlainClass() {
    return plainClass && !wrapper;
  }

  Object restore(@Nullable Object[] values, @Nullable Object replyTo, @Nullable Object argument) {
    return requireNonNull(access).restore(fromForms(values), replyTo, argument);
  }

  /**
   * Returns the instance whose components to write, which differs from the value for some {@link
   * UnknownSubclasses}. {@link #value} rejects any other subclass. A class without components is
   * written nevertheless, so this method logs a warning.
   */
  public Object instanceToWrite(Object value) {
    if (value.getClass() == rawType || !isPlainClass()) {
      return value;
    }
    Optional<Object> replacement = UnknownSubclasses.replace(value, rawType::equals);
    if (replacement.isEmpty() && components.isEmpty() && !subclassReported) {
      subclassReported = true;
      LoggerFactory.getLogger(CompositeShape.class)
          .warn(
              "A value was serialized as a plain {}, without the fields and methods of its class: {}",
              this,
              UnknownSubclasses.describe(value.getClass(), rawType));
    }
    return replacement.orElse(value);
  }

  /** Returns the value of the component at the given position in {@link #components()}. */
  public @Nullable Object value(Object record, int component) {
    return toForm(component, requireNonNull(access).value(record, component));
  }

  /** Returns {@link #value} for one component, with the type {@code (Object) Object}. */
  public MethodHandle getter(int component) {
    return isConverted(component)
        ? MethodHandles.insertArguments(
            bound("value", MethodType.methodType(Object.class, Object.class, int.class)),
            1,
            component)
        : requireNonNull(access).getter(component);
  }

  /** Returns {@link #restore(Object[])} with the type {@code (Object[]) Object}. */
  public MethodHandle restorer() {
    return Optional.ofNullable(adapters == null ? requireNonNull(access).plainRestorer() : null)
        .orElseGet(() -> bound("restore", MethodType.methodType(Object.class, Object[].class)));
  }

  private MethodHandle bound(String method, MethodType type) {
    try {
      return MethodHandles.lookup().bind(this, method, type);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }

  Object create(@Nullable Object[] values, @Nullable Object replyTo, @Nullable Object argument) {
    return requireNonNull(access).create(fromForms(values), replyTo, argument);
  }

  Object withReplyTo(Object message, Object replyTo) {
    return requireNonNull(access).withReplyTo(message, replyTo);
  }

  Object withArgument(Object message, Object argument) {
    return requireNonNull(access).withArgument(message, argument);
  }

  @Nullable Object replyTo(Object message) {
    return requireNonNull(access).replyTo(message);
  }

  @Nullable Object argument(Object message) {
    return requireNonNull(access).argument(message);
  }

  @Override
  public String toString() {
    return rawType.getSimpleName();
  }
}
