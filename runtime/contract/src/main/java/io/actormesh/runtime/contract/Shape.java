package io.actormesh.runtime.contract;

import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.jetbrains.annotations.ApiStatus;

/**
 * The structure of a value in a contract: a record, union, collection or scalar. A contract derives
 * the shapes of its messages and replies once, when it is built. Codecs and validators are built
 * from these shapes, so they can instantiate only classes that a contract references. Shapes are
 * immutable and thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public sealed interface Shape
    permits Shape.Scalar,
        Shape.Constants,
        Shape.Maybe,
        Shape.Items,
        Shape.Entries,
        Shape.Nothing,
        Shape.Reference,
        CompositeShape,
        UnionShape {

  /** Returns the Java class of values with this shape. */
  Class<?> rawType();

  /**
   * A scalar value: a primitive or its wrapper, {@code String}, {@code BigDecimal}, {@code
   * BigInteger}, {@code UUID}, {@code URI}, {@code Currency}, {@code Locale}, a {@code java.time}
   * value or a primitive array.
   *
   * @param rawType the class of the value, which is the primitive class for a primitive component
   * @param name the name of the type in schemas; a primitive and its wrapper have the same name
   * @hidden
   */
  record Scalar(Class<?> rawType, String name) implements Shape {}

  /**
   * An enum. Its constants are serialized by name.
   *
   * @param rawType the enum class
   * @param constants the constants in declaration order
   * @hidden
   */
  record Constants(Class<?> rawType, List<Enum<?>> constants) implements Shape {
    /** Creates an enum shape with an immutable copy of {@code constants}. */
    public Constants {
      constants = List.copyOf(constants);
    }
  }

  /**
   * An {@code Optional}.
   *
   * @param value the shape of the contained value. This is another {@code Maybe} if a record
   *     component uses a nested {@code Optional} to distinguish null from absent
   * @hidden
   */
  record Maybe(Shape value) implements Shape {
    @Override
    public Class<?> rawType() {
      return Optional.class;
    }
  }

  /**
   * A {@code List} or a {@code Set}.
   *
   * @param rawType {@code List.class} or {@code Set.class}
   * @param element the shape of the elements
   * @hidden
   */
  record Items(Class<?> rawType, Shape element) implements Shape {}

  /**
   * A {@code Map}.
   *
   * @param key the shape of the keys: an enum, or a scalar other than an array
   * @param value the shape of the values
   * @hidden
   */
  record Entries(Shape key, Shape value) implements Shape {
    @Override
    public Class<?> rawType() {
      return java.util.Map.class;
    }
  }

  /**
   * A reply that carries no data: {@code Done} or {@code NotUsed}.
   *
   * @param rawType {@code Done.class} or {@code NotUsed.class}
   * @param instance the singleton instance of that class
   * @hidden
   */
  record Nothing(Class<?> rawType, Object instance) implements Shape {}

  /**
   * An {@code ActorRef} other than the reply reference of a call.
   *
   * @param message the shape of the messages that the reference accepts, or empty if their
   *     serialization is left to Pekko
   * @param status whether the messages are wrapped in a {@code StatusReply}
   * @param id identifies the service and the message type among the contracts of a node
   * @hidden
   */
  record Reference(Optional<Shape> message, boolean status, String id) implements Shape {
    @Override
    public Class<?> rawType() {
      return ActorRef.class;
    }
  }
}
