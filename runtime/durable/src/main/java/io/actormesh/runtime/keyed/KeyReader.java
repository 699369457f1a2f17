package io.actormesh.runtime.keyed;

import io.actormesh.runtime.contract.FieldPath;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Extracts the entity key from the messages of a keyed service. This class is immutable. */
public final class KeyReader<C> {

  private final Map<String, FieldPath> keyPaths = new HashMap<>();

  /**
   * Creates a reader for the record component with the given name, which every message of the
   * contract must have, unless the name is {@code HeldPartitions.NO_FIELD}.
   */
  public KeyReader(ServiceContract<C> contract, String field) {
    for (Operation<C> operation : contract.operations()) {
      FieldPath.of(operation.message(), field)
          .ifPresent(path -> keyPaths.put(operation.name(), path));
    }
  }

  /** Returns the key of a message, or null if the message has no key. */
  @Nullable Object key(String operation, C message) {
    FieldPath path = keyPaths.get(operation);
    return path == null ? null : path.value(message);
  }
}
