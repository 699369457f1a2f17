package io.actormesh.runtime.reminder;

import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.contract.FieldPath;
import io.actormesh.runtime.contract.FormerNames;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the reminder messages of a keyed service, using the same format as stored
 * events. A stored type such as {@code 1/cart/expire} consists of the format version, the service
 * and the operation. Immutable.
 */
final class ReminderMessages<C> {

  /** The current version of the storage format. */
  private static final String VERSION = "1/";

  private record OperationCodec<C>(Operation<C> operation, StoredCodec codec) {}

  private final ServiceContract<C> contract;
  private final String keyField;
  private final Map<String, OperationCodec<C>> byType = new TreeMap<>();

  /**
   * Creates a codec for the messages of a contract.
   *
   * @param keyField the message component that contains the entity key, or {@code
   *     HeldPartitions.NO_FIELD}
   */
  ReminderMessages(ServiceContract<C> contract, String keyField) {
    this.contract = contract;
    this.keyField = keyField;
    for (Operation<C> operation : contract.operations()) {
      if (!operation.oneWay() && !operation.streamsArgument() && !operation.streamsReply()) {
        OperationCodec<C> entry =
            new OperationCodec<>(operation, new StoredCodec(operation.message()));
        byType.put(type(operation), entry);
        FormerNames.qualified(contract.name(), operation.messageType())
            .forEach(former -> byType.putIfAbsent(VERSION + former, entry));
      }
    }
  }

  private String type(Operation<C> operation) {
    return VERSION + contract.name() + "/" + operation.name();
  }

  /** Returns whether the contract has a request that is stored under this type. */
  boolean supports(String type) {
    return byType.containsKey(type);
  }

  /** An encoded message with its entity key and stored type. */
  record Encoded(String key, String type, ByteString bytes, boolean idempotent) {}

  /**
   * Encodes a message for storage.
   *
   * @param entityKey the key that was passed outside the message, or null
   * @throws IllegalArgumentException if the message cannot be used as a reminder
   */
  Encoded encode(C message, @Nullable String entityKey) {
    Operation<C> operation =
        contract.operations().stream()
            .filter(each -> each.messageType().isInstance(message))
            .findFirst()
            .orElseThrow(
                () ->
                    invalidReminder(message, "is not a message of the service " + contract.name()));
    OperationCodec<C> entry = byType.get(type(operation));
    if (entry == null) {
      throw invalidReminder(
          message, "is a one-way or streaming operation (expected: a request with a single reply)");
    }
    Object key =
        FieldPath.of(operation.message(), keyField).map(path -> path.value(message)).orElse(null);
    HeldPartitions.validateKey(keyField, key, entityKey)
        .ifPresent(
            problem -> {
              throw invalidReminder(message, "has an invalid key: " + problem);
            });
    try {
      return new Encoded(
          key == null ? String.valueOf(entityKey) : key.toString(),
          type(operation),
          ByteString.fromArrayUnsafe(entry.codec().encode(message)),
          operation.idempotent());
    } catch (CodecException e) {
      throw invalidReminder(message, "cannot be serialized: " + e.getMessage());
    }
  }

  private static IllegalArgumentException invalidReminder(Object message, String reason) {
    return new IllegalArgumentException(
        "reminder: " + message.getClass().getSimpleName() + " " + reason);
  }

  /** A decoded message with its operation. */
  record Decoded<C>(Operation<C> operation, C message) {}

  /**
   * Decodes a stored message.
   *
   * @throws CodecException if this version of the contract has no such message
   */
  Decoded<C> decode(String type, ByteString bytes) {
    OperationCodec<C> entry = byType.get(type);
    if (entry == null) {
      throw new CodecException(
          CodecException.Problem.NOT_READABLE,
          "Unknown reminder type '"
              + type
              + "': the current contract of "
              + contract.name()
              + " has no such request");
    }
    Object message = entry.codec().decode(bytes.toArrayUnsafe());
    return new Decoded<>(entry.operation(), entry.operation().messageType().cast(message));
  }
}
