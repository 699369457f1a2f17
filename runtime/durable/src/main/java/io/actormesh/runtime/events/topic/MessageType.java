package io.actormesh.runtime.events.topic;

import io.actormesh.runtime.codec.RoundTripWarnings;
import io.actormesh.runtime.codec.StoredCodec;
import io.actormesh.runtime.contract.FormerNames;
import io.actormesh.runtime.contract.Shapes;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.contract.TypeConversion;
import io.actormesh.runtime.replay.MessageFingerprint;
import java.util.List;
import java.util.stream.Stream;

/** The codec and signature of a topic's message type. Immutable. */
public final class MessageType<T> {

  private final Class<T> type;
  private final StoredCodec codec;
  private final TypeSignature signature;
  private final MessageFingerprint fingerprint;

  private MessageType(Class<T> type, StoredType stored) {
    RoundTripWarnings.log(stored.shape());
    this.type = type;
    this.fingerprint = new MessageFingerprint(stored.shape());
    this.codec = new StoredCodec(stored.shape());
    this.signature =
        new TypeSignature(
            Stream.concat(Stream.of(stored.name()), FormerNames.ofType(type).stream()).toList(),
            Shapes.schema(stored.shape()));
  }

  /**
   * Reads and validates a message type.
   *
   * @throws io.actormesh.runtime.contract.ContractException if the type cannot be stored
   */
  public static <T> MessageType<T> of(String topic, Class<T> type, TypeConversion... conversions) {
    return new MessageType<>(
        type, StoredType.of(topic, List.of(type), List.of(conversions)).get(0));
  }

  public TypeSignature signature() {
    return signature;
  }

  MessageFingerprint fingerprint() {
    return fingerprint;
  }

  byte[] encode(T message) {
    return codec.encode(message);
  }

  T decode(byte[] payload) {
    return type.cast(codec.decode(payload));
  }

  @Override
  public String toString() {
    return type.getName();
  }
}
