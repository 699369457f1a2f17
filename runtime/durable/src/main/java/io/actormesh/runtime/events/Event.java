package io.actormesh.runtime.events;

import io.actormesh.runtime.replay.DerivedIds;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A persisted event of an entity, as an {@link EventConsumer} receives it. A redelivered event has
 * the same key, sequence number and timestamp, on every node.
 *
 * @param key the key of the entity that persisted the event
 * @param sequenceNumber the position of the event in the entity's journal, starting at 1. The
 *     events that an event adapter produces from one stored event share its sequence number
 * @param timestamp the time of the write, in milliseconds, on the clock of the writing node
 * @param value the event
 * @param id a UUID that is unique among the events of the mesh, and the same for every delivery and
 *     every consumer. Use it to detect duplicates in other systems
 * @param identity the authenticated user or client whose call caused the event
 * @param <E> the event type
 */
public record Event<E>(
    String key,
    long sequenceNumber,
    Instant timestamp,
    E value,
    String id,
    Optional<String> identity) {

  /** Creates an event without an identity, for example to test a handler. */
  public Event(String key, long sequenceNumber, Instant timestamp, E value) {
    this(
        key,
        sequenceNumber,
        timestamp,
        value,
        idOf("", key, sequenceNumber, timestamp, 0),
        Optional.empty());
  }

  /**
   * Returns the ID of an event.
   *
   * @param part the position among the events that an adapter produces from one stored event
   * @hidden
   */
  @ApiStatus.Internal
  public static String idOf(String source, String key, long number, Instant timestamp, int part) {
    return DerivedIds.of(
            source,
            String.valueOf(key),
            number + "." + part + " " + (timestamp == null ? 0 : timestamp.toEpochMilli()))
        .toString();
  }

  /**
   * Returns this event with its value cast to a type.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public <T> Event<T> as(Class<T> type) {
    return new Event<>(key, sequenceNumber, timestamp, type.cast(value), id, identity);
  }

  /** Compares the key, the sequence number, the timestamp and the value. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Event<?> event
        && Objects.equals(key, event.key)
        && sequenceNumber == event.sequenceNumber
        && Objects.equals(timestamp, event.timestamp)
        && Objects.equals(value, event.value);
  }

  @Override
  public int hashCode() {
    return Objects.hash(key, sequenceNumber, timestamp, value);
  }
}
