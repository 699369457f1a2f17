package io.actormesh.runtime.client;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.contract.FieldPath;
import io.actormesh.runtime.contract.Operation;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An accessor for the message fields that policies refer to. Each field path is resolved once and
 * cached. This class is thread-safe.
 */
final class MessageFields {

  private final Operation<?> operation;
  private final Map<String, Optional<FieldPath>> paths = new ConcurrentHashMap<>();

  MessageFields(Operation<?> operation) {
    this.operation = operation;
  }

  /**
   * Returns the value at a path such as {@code customer.id}, or null if the message has no such
   * value.
   */
  @Nullable Object value(Object message, String path) {
    Optional<FieldPath> cached = paths.get(path);
    FieldPath fieldPath = (cached == null ? resolve(path) : cached).orElse(null);
    return fieldPath == null ? null : fieldPath.value(message);
  }

  private Optional<FieldPath> resolve(String path) {
    return requireNonNull(
        paths.computeIfAbsent(path, name -> FieldPath.of(operation.message(), name)));
  }
}
