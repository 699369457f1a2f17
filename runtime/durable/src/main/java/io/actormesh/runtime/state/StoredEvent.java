package io.actormesh.runtime.state;

import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A committed event of an entity.
 *
 * @param writer the UUID of the actor incarnation that wrote the event. Together with the sequence
 *     number, it identifies the event permanently, even if the key is erased and reused
 * @param adapterManifest the manifest that an event adapter provided, or an empty string
 * @param size the size of the serialized event in bytes
 * @param payload a function that deserializes the event, and throws if it cannot. No two results
 *     share a mutable part. The result is the journal's form of the event, to which no event
 *     adapter has been applied
 * @param origin the cause of the event, or null if its writer recorded none
 */
public record StoredEvent(
    String key,
    long sequenceNumber,
    String writer,
    Instant time,
    String adapterManifest,
    int size,
    Supplier<Object> payload,
    @Nullable EventOrigin origin) {

  public EventPosition position() {
    return new EventPosition(sequenceNumber, writer);
  }
}
