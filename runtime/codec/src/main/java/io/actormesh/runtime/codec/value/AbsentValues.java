package io.actormesh.runtime.codec.value;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Declaration;
import io.actormesh.runtime.contract.Shape;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Default values for fields that are absent on the wire. Empty optionals, empty collections and
 * most nulls are not sent. {@link RecordFields} decides whether an initial value applies instead.
 */
public final class AbsentValues {
  private static final Map<Class<?>, Object> ZEROS =
      Map.of(
          boolean.class,
          false,
          byte.class,
          (byte) 0,
          short.class,
          (short) 0,
          int.class,
          0,
          long.class,
          0L,
          float.class,
          0f,
          double.class,
          0d,
          char.class,
          (char) 0);

  private AbsentValues() {}

  public static boolean isAbsent(@Nullable Object value) {
    // The common classes are checked first, because a failed interface check is slow on JDK 17.
    if (value instanceof String || value instanceof Number) {
      return false;
    }
    return value == null
        || (value instanceof Optional<?> optional && optional.isEmpty())
        || (value instanceof Collection<?> collection && collection.isEmpty())
        || (value instanceof Map<?, ?> map && map.isEmpty());
  }

  /**
   * Returns the value of a component that the input lacks. The binary formats omit nulls and empty
   * values, so they can use a Kotlin default only if the sender cannot have had such a value.
   */
  public static @Nullable Object missingValue(CompositeShape owner, int component, boolean json) {
    Declaration declaration = owner.declaration(component);
    Object empty = defaultValue(owner.components().get(component).shape());
    boolean usesDefault =
        declaration.hasDefault()
            && (json || (declaration.nonNull() && (empty == null || !isAbsent(empty))));
    return usesDefault ? CompositeShape.INITIAL_VALUE : empty;
  }

  public static @Nullable Object defaultValue(Shape shape) {
    if (shape instanceof Shape.Maybe) {
      return Optional.empty();
    }
    if (shape instanceof Shape.Items items) {
      return newCollection(items.rawType() == Set.class);
    }
    return shape instanceof Shape.Entries ? new LinkedHashMap<>() : ZEROS.get(shape.rawType());
  }

  /** Returns whether a decoded component has the value of a missing one. */
  static boolean isDefault(Shape shape, @Nullable Object value) {
    return value == null || CompositeShape.isMissing(value) || value.equals(defaultValue(shape));
  }

  /**
   * Returns whether a value that is sent looks like an unset primitive or collection, although its
   * component has another way to be unset. Examples are a boxed zero and {@code
   * Optional.of(false)}.
   */
  static boolean isExplicitZero(Shape shape, Object value) {
    if (shape.rawType().isPrimitive()
        || shape instanceof Shape.Items
        || shape instanceof Shape.Entries) {
      return false;
    }
    Object content = value;
    while (content instanceof Optional<?> optional && optional.isPresent()) {
      content = optional.get();
    }
    if (content instanceof Number number) {
      return number instanceof BigDecimal decimal
          ? decimal.signum() == 0
          : number.doubleValue() == 0;
    }
    return content instanceof Boolean flag ? !flag : isAbsent(content);
  }

  /**
   * Returns a new, empty set or list. Decoded collections are mutable, because their receiver owns
   * them.
   */
  public static Collection<Object> newCollection(boolean unique) {
    return unique ? new LinkedHashSet<>() : new ArrayList<>();
  }

  /**
   * Returns whether a null component is marked on the wire, because a missing one could be read as
   * another value. The marker is an additional field.
   */
  public static boolean marksNull(CompositeShape owner, int component) {
    return isContainer(owner, component)
        || (owner.isPlainClass() && !owner.declaration(component).assigned());
  }

  /**
   * Returns whether a value is sent. A constructor or setter could fill a missing collection, and a
   * missing untyped value would be read as null.
   */
  public static boolean isSent(CompositeShape owner, int component, Object value) {
    return !isAbsent(value)
        || (owner.isPlainClass() && !(value instanceof Optional<?>))
        || !isContainer(owner, component);
  }

  /** Returns the value of a null marker, which lets a nullable component become an optional one. */
  public static boolean isContainer(CompositeShape owner, int component) {
    Shape shape = owner.components().get(component).shape();
    return shape instanceof Shape.Items
        || shape instanceof Shape.Entries
        || shape instanceof Shape.Maybe;
  }

  /** Returns whether a marked null applies. The sender's version of the component may differ. */
  public static boolean acceptsNull(CompositeShape owner, int component, boolean wasContainer) {
    return wasContainer == isContainer(owner, component)
        && !owner.components().get(component).shape().rawType().isPrimitive()
        && !owner.declaration(component).nonNull();
  }
}
