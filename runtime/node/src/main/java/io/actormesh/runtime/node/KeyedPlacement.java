package io.actormesh.runtime.node;

import io.actormesh.router.keyed.HeldPartitions;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The placement of a keyed service, which has one actor (entity) per key. Created by {@link
 * Placement#keyed}. Immutable.
 */
public final class KeyedPlacement {

  private final String field;
  private final List<Class<?>> stored;

  KeyedPlacement(String field) {
    this(field, List.of());
  }

  private KeyedPlacement(String field, List<Class<?>> stored) {
    if (field.isBlank() || field.contains(";")) {
      throw new IllegalArgumentException(
          "field: '" + field + "' (expected: the name of the message field that contains the key)");
    }
    this.field = field;
    this.stored = stored;
  }

  /**
   * Returns a copy of this placement for persistent entities, that is, Pekko Persistence behaviors
   * such as {@code EventSourcedBehavior} and {@code DurableStateBehavior}. Storage is configured
   * under {@code actormesh.state} and requires the {@code actormesh-state} module.
   *
   * <p>A later release can add fields, enum constants and records of a sealed interface, and widen
   * the type of a field. It does not start if it would misread the stored data. Annotate a renamed
   * element with {@code @FormerName}, and name a removed field in {@code @JsonIgnoreProperties}.
   *
   * @param types the event, snapshot and state types, each of which is a record, a class or an
   *     interface
   */
  public KeyedPlacement storing(Class<?>... types) {
    List<Class<?>> all = new ArrayList<>(stored);
    all.addAll(List.of(types));
    return new KeyedPlacement(field, List.copyOf(all));
  }

  /**
   * Returns the types that were declared with {@link #storing}.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public List<Class<?>> stored() {
    return stored;
  }

  /**
   * Returns whether the messages contain the key. If not, callers pass it outside the message.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public boolean hasField() {
    return !field.equals(HeldPartitions.NO_FIELD);
  }

  /**
   * Returns the name of the message field that contains the key, or {@code
   * HeldPartitions.NO_FIELD}.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public String field() {
    return field;
  }

  @Override
  public String toString() {
    return "keyed by " + field;
  }
}
