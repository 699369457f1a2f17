package io.actormesh.state.row;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.runtime.state.DeletionMarker;
import io.actormesh.runtime.state.EventOrigin;
import io.actormesh.runtime.state.SharedValue;
import io.actormesh.runtime.state.StateSerializer;
import io.actormesh.runtime.state.StoredEvent;
import io.actormesh.runtime.state.StoredTypeBinding;
import java.io.NotSerializableException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.PersistentRepr$;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;
import scala.util.Failure;

/**
 * An event as it is stored in the JDBC plugin's journal table.
 *
 * @param writer the UUID that distinguishes the writing actor from earlier and later incarnations
 *     with the same key
 * @param adapterManifest the manifest provided by an event adapter
 * @param tags the tags to store with the event; empty for a row that was read from the table
 */
public record JournalRow(
    String persistenceId,
    long sequenceNumber,
    String writer,
    long timestamp,
    String adapterManifest,
    Value event,
    @Nullable Value metadata,
    List<String> tags) {

  /** The ID of Pekko's serializer for byte arrays, which every reader of the journal has. */
  public static final int BYTE_ARRAY_SERIALIZER = 4;

  /** A serialized object. */
  // The array is only passed between the serializer and the driver, and is never compared.
  @SuppressWarnings("ArrayRecordComponent")
  public record Value(int serializer, String manifest, byte[] bytes) {

    public static Value of(Object value, Serialization serialization) {
      Serializer serializer = serialization.findSerializerFor(value);
      return new Value(
          serializer.identifier(),
          Serializers.manifestFor(serializer, value),
          Conversions.run(() -> serialization.serialize(value).get()));
    }

    /** Reads the serializer ID, manifest and payload from three consecutive columns. */
    public static Value from(ResultSet row, int firstColumn) throws SQLException {
      return new Value(
          row.getInt(firstColumn),
          requireNonNullElse(row.getString(firstColumn + 1), ""),
          row.getBytes(firstColumn + 2));
    }

    boolean isDeletion() {
      return serializer == StateSerializer.IDENTIFIER && manifest.equals(DeletionMarker.MANIFEST);
    }

    public Object read(Serialization serialization) {
      if (serializer == Tombstones.SERIALIZER) {
        throw new IllegalStateException(Tombstones.MESSAGE);
      }
      return Conversions.run(() -> serialization.deserialize(bytes, serializer, manifest).get());
    }

    /** Deserializes the value. Only the mesh's own serializer reports a drift. */
    public Object read(Serialization serialization, Drift drift) {
      Optional<StateSerializer> own =
          serializer == StateSerializer.IDENTIFIER
              ? StoredTypeBinding.find(serialization)
              : Optional.empty();
      return own.isEmpty() ? read(serialization) : Conversions.run(() -> read(own.get(), drift));
    }

    private Object read(StateSerializer own, Drift drift) {
      try {
        return own.fromBinary(bytes, manifest, drift);
      } catch (NotSerializableException e) {
        // This rethrows the checked exception unwrapped, as Pekko's serialization does.
        return new Failure<>(e).get();
      }
    }

    /**
     * Returns this value as an event for consumers, without deserializing it.
     *
     * @param shared whether several consumers receive the event, for which it is deserialized once
     */
    public StoredEvent toEvent(
        String key,
        long number,
        String writer,
        long timestamp,
        String adapterManifest,
        @Nullable Value metadata,
        Serialization serialization,
        boolean shared) {
      Instant time = Instant.ofEpochMilli(timestamp);
      // Another serializer may return a value that wraps the array.
      boolean copies = shared && serializer != StateSerializer.IDENTIFIER;
      Supplier<Object> payload =
          () ->
              (copies ? new Value(serializer, manifest, bytes.clone()) : this).read(serialization);
      return new StoredEvent(
          key,
          number,
          writer,
          time,
          adapterManifest,
          bytes.length,
          shared ? new SharedValue(payload, value -> copierOf(value, serialization)) : payload,
          metadata == null ? null : metadata.origin());
    }

    private Optional<UnaryOperator<Object>> copierOf(Object value, Serialization serialization) {
      return SharedValue.ifImmutable(value)
          .or(
              () ->
                  StoredTypeBinding.find(serialization)
                      .filter(own -> serializer == StateSerializer.IDENTIFIER)
                      .flatMap(own -> own.findCodec(manifest))
                      .flatMap(StoredCodec::copier));
    }

    @Nullable EventOrigin origin() {
      return serializer == BYTE_ARRAY_SERIALIZER ? EventOrigin.read(bytes) : null;
    }
  }

  /** Serializes an event into a row. Exceptions from the serializer are propagated. */
  public static JournalRow of(PersistentRepr event, long timestamp, Serialization serialization) {
    Object payload = event.payload();
    List<String> tags = List.of();
    if (payload instanceof Tagged tagged) {
      payload = tagged.payload();
      tags = List.copyOf(CollectionConverters.asJava(tagged.tags()));
    }
    Option<Object> metadata = event.metadata();
    JournalRow row =
        new JournalRow(
            event.persistenceId(),
            event.sequenceNr(),
            event.writerUuid(),
            timestamp,
            event.manifest(),
            payload instanceof PreparedEvent prepared
                ? prepared.value()
                : Value.of(payload, serialization),
            metadata.isEmpty() ? null : Value.of(metadata.get(), serialization),
            tags);
    return payload instanceof PreparedEvent prepared ? row.with(prepared.origin()) : row;
  }

  /** Returns the index of the last deletion marker, or -1 if there is none. */
  public static int lastDeletion(List<JournalRow> rows) {
    int index = rows.size() - 1;
    while (index >= 0 && !rows.get(index).event().isDeletion()) {
      index--;
    }
    return index;
  }

  /** Returns a copy with the origin as its metadata, unless the event has metadata of its own. */
  public JournalRow with(@Nullable EventOrigin origin) {
    return origin == null || metadata != null
        ? this
        : new JournalRow(
            persistenceId,
            sequenceNumber,
            writer,
            timestamp,
            adapterManifest,
            event,
            new Value(BYTE_ARRAY_SERIALIZER, "", origin.toBytes()),
            tags);
  }

  public StoredEvent toEvent(String key, Serialization serialization, boolean shared) {
    return event.toEvent(
        key, sequenceNumber, writer, timestamp, adapterManifest, metadata, serialization, shared);
  }

  /** Deserializes the event in this row. Exceptions from the serializer are propagated. */
  public PersistentRepr read(Serialization serialization) {
    PersistentRepr read =
        PersistentRepr$.MODULE$
            .apply(
                event.read(serialization),
                sequenceNumber,
                persistenceId,
                adapterManifest,
                false,
                null,
                writer)
            .withTimestamp(timestamp);
    return metadata == null || metadata.serializer() == BYTE_ARRAY_SERIALIZER
        ? read
        : read.withMetadata(metadata.read(serialization));
  }
}
