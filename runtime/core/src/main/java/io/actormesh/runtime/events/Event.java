package io.actormesh.runtime.events;

import java.time.Instant;

/**
 * A persisted event of an entity, as an {@link EventConsumer} receives it. A redelivered event has
 * the same key, sequence number and timestamp, on every node.
 *
 * @param key the key of the entity that persisted the event
 * @param sequenceNumber the position of the event in the entity's journal, starting at 1. The
 *     events that an event adapter produces from one stored event share its sequence number
 * @param timestamp the time of the write, in milliseconds, on the clock of the writing node
 * @param value the event
 * @param <E> the event type
 */
public record Event<E>(String key, long sequenceNumber, Instant timestamp, E value) {}
