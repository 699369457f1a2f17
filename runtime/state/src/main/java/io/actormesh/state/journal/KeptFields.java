package io.actormesh.state.journal;

import io.actormesh.runtime.codec.jackson.UnknownFields;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.state.StateSerializer;
import io.actormesh.runtime.state.StateSerializer.Serialized;
import io.actormesh.runtime.state.StoredTypeBinding;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.serialization.Serialization;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serializes a durable state together with the fields that only another release knows, and reports
 * each such field once. Thread-safe.
 */
final class KeptFields {
  private static final Logger LOG = LoggerFactory.getLogger(KeptFields.class);

  private final Serialization serialization;
  private final Set<String> reportedKept = ConcurrentHashMap.newKeySet();

  KeptFields(Serialization serialization) {
    this.serialization = serialization;
  }

  /**
   * Returns the state with the unknown fields of the stored one, or empty if none of them remain.
   *
   * @throws IllegalArgumentException if the write would erase an unknown field
   */
  Optional<Serialized> merge(String persistenceId, Serialized stored, Object state) {
    if (serialization.findSerializerFor(state).identifier() != StateSerializer.IDENTIFIER) {
      return Optional.empty();
    }
    StateSerializer serializer = StoredTypeBinding.find(serialization).orElseThrow();
    String manifest = serializer.manifest(state);
    UnknownFields.Result result =
        codec(serializer, manifest)
            .keepUnknownFields(
                codec(serializer, stored.manifest()), stored.bytes(), serializer.toBinary(state));
    if (!result.dropped().isEmpty()) {
      throw new IllegalArgumentException(
          "Writing the state of "
              + persistenceId
              + " would erase the stored fields "
              + result.dropped()
              + ", which this release lacks, because the objects that contain them cannot be"
              + " identified in the new state. Deploy the release that has the fields. To drop"
              + " their values, name them in @JsonIgnoreProperties on their types");
    }
    result.kept().stream()
        .filter(field -> reportedKept.add(manifest + " " + field))
        .forEach(field -> logKept(persistenceId, field));

    return result.hasUnknown()
        ? Optional.of(new Serialized(manifest, result.bytes()))
        : Optional.empty();
  }

  private static StoredCodec codec(StateSerializer serializer, String manifest) {
    return serializer.findCodec(manifest).orElseThrow();
  }

  private static void logKept(String persistenceId, String field) {
    LOG.info(
        "Keeping the stored field {} of {}, which this release does not have. If it was removed permanently,"
            + " name it in @JsonIgnoreProperties on its type, so that the next write erases it."
            + " Further occurrences are not logged.",
        field,
        persistenceId);
  }
}
