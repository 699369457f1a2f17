package io.actormesh.runtime.entity;

import java.time.Instant;

/**
 * A stored event or durable state of an entity.
 *
 * @param sequenceNumber the event's sequence number, or the state's revision
 * @param time the time at which the value was stored
 * @param type the manifest under which the value is stored, such as {@code 1/cart/event}
 * @param json the value as JSON, or an empty string if it cannot be shown
 * @param problem the reason why the value cannot be shown, or an empty string
 */
public record EntityEvent(
    long sequenceNumber, Instant time, String type, String json, String problem) {}
