package io.actormesh.runtime.durable.schema;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.runtime.state.PrefixSample;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.state.StateDatabase.Row;
import io.actormesh.runtime.state.StateSerializer;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reads some values of a service that has no recorded schema. Each later read makes the same check,
 * but a rejected start stops the deployment before any call fails.
 */
public final class StoredValueSample {
  private static final int MAX_ENTITIES = 32;
  private static final int MAX_EVENTS_PER_ENTITY = 32;

  private StoredValueSample() {}

  /** Describes the first value that this release would misread, if any. Blocks. */
  public static Optional<String> findLoss(
      StateDatabase database, StateSerializer serializer, PrefixSample sample) {
    for (String id : orNone(() -> database.persistenceIds(sample.prefix(), "", MAX_ENTITIES))) {
      for (Row row : orNone(() -> database.read(id, 0, MAX_EVENTS_PER_ENTITY))) {
        Optional<String> loss =
            serializer
                .findCodec(row.manifest())
                .filter(codec -> row.serializer() == StateSerializer.IDENTIFIER)
                .flatMap(codec -> findLoss(codec, row));
        if (loss.isPresent()) {
          return Optional.of(
              "In a value of the type '" + row.manifest() + "', " + loss.get() + ".");
        }
      }
    }
    return Optional.empty();
  }

  /** Tolerates an entity that is being erased, and a database that does not support the query. */
  private static <T> List<T> orNone(Supplier<List<T>> query) {
    try {
      return query.get();
    } catch (IllegalStateException unavailable) {
      return List.of();
    }
  }

  /** Ignores a value that is unreadable for another reason, because a snapshot may cover it. */
  private static Optional<String> findLoss(StoredCodec codec, Row row) {
    Drift drift = row.durableState() ? Drift.allowingUnknownFields() : new Drift();
    try {
      var unused = codec.decode(row.bytes().toArray(), drift);
      return Optional.empty();
    } catch (CodecException unreadable) {
      return drift.findLoss();
    }
  }
}
