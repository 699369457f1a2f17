package io.actormesh.runtime.state;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The structure of the values at one place in an entity's state. It is their stored shape, together
 * with the fields that are not stored. A layout can be recursive, so {@link StateLayouts} completes
 * it before it publishes it.
 */
final class StateLayout {

  /** The ways in which a value consists of others. */
  enum Kind {
    /** An immutable value that {@code equals} describes. */
    VALUE,
    /** An array, whose {@link #elements} matter only if they are objects. */
    ARRAY,
    OPTIONAL,
    ITEMS,
    ENTRIES,
    FIELDS,
    /** A value that is stored as another one, which has the layout {@link #elements}. */
    CONVERTED,
    /** A value that has neither a stored shape nor readable fields. */
    OPAQUE,
    /** A value whose class selects its layout. {@link #resolve} never returns this kind. */
    UNION
  }

  /**
   * A field of a class.
   *
   * @param cache whether a function that may not modify the state has been seen to fill the field,
   *     so that the class evidently computes it on demand
   */
  record Slot(Field field, boolean stored, StateLayout layout, AtomicBoolean cache) {
    @Nullable Object read(Object owner) {
      try {
        return field.get(owner);
      } catch (IllegalAccessException e) {
        throw new IllegalStateException(e);
      }
    }

    boolean isFinal() {
      return Modifier.isFinal(field.getModifiers());
    }
  }

  final Kind kind;
  private final Class<?> type;
  private final StateLayouts layouts;

  /** Whether every value with this layout is immutable. */
  boolean immutable;

  /** Whether every key and element that a container with this layout can have is immutable. */
  boolean immutableContent;

  /** Whether the stored form of a converted value has a bounded size. */
  boolean hasSmallForm;

  StateLayout keys = this;
  StateLayout elements = this;
  List<Slot> slots = List.of();
  Map<Class<?>, StateLayout> members = Map.of();
  UnaryOperator<Object> conversion = UnaryOperator.identity();

  StateLayout(Kind kind, Class<?> type, StateLayouts layouts) {
    this.kind = kind;
    this.type = type;
    this.layouts = layouts;
  }

  /** Returns the layout of a value at this place, which differs for a subtype. */
  StateLayout resolve(Object value) {
    if (kind == Kind.VALUE || kind == Kind.CONVERTED) {
      return this;
    }
    if (kind == Kind.UNION) {
      StateLayout member = members.get(value.getClass());
      return member != null ? member : layouts.of(value.getClass());
    }
    boolean fits = kind == Kind.FIELDS ? value.getClass() == type : type.isInstance(value);
    return fits ? this : layouts.of(value.getClass());
  }

  /**
   * Returns whether a value that has resolved to this layout is immutable, without reading its
   * elements.
   */
  boolean isImmutable(Object value) {
    return immutable
        || (immutableContent && Immutability.isFixed(value))
        || (kind == Kind.CONVERTED && isOrWrapsImmutable(value));
  }

  /** Looks into an optional and a record with one component, whose declarations may be too wide. */
  private boolean isOrWrapsImmutable(@Nullable Object value) {
    if (value instanceof Optional<?> optional) {
      return isOrWrapsImmutable(optional.orElse(null));
    }
    if (value == null || Immutability.ofClass(value.getClass())) {
      return true;
    }
    List<Slot> fields = value instanceof Record ? unconverted(value).slots : List.of();
    return fields.size() == 1 && isOrWrapsImmutable(fields.get(0).read(value));
  }

  /** Returns the stored form of a converted value, or null if the conversion rejects the value. */
  @Nullable Object formOf(Object value) {
    try {
      return conversion.apply(value);
    } catch (RuntimeException rejected) {
      return null;
    }
  }

  /** Returns the layout of a value's class in memory, regardless of any conversion. */
  StateLayout unconverted(Object value) {
    return layouts.inMemory(value.getClass());
  }

  /** Returns a value whose {@code equals} and {@code hashCode} describe an opaque one. */
  static Object comparable(Object value) {
    return value instanceof Number || value instanceof CharSequence || value instanceof Pattern
        ? value.toString()
        : value;
  }
}
