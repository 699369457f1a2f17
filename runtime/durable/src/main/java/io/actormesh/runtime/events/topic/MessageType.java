package io.actormesh.runtime.events.topic;

import io.actormesh.runtime.codec.stored.RoundTripWarnings;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.contract.FormerNames;
import io.actormesh.runtime.contract.Shapes;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.contract.TypeConversion;
import io.actormesh.runtime.replay.MessageFingerprint;
import io.actormesh.runtime.state.SharedValue;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The codec and signature of a topic's message type. Immutable. */
public final class MessageType<T> {

  private final Class<T> type;
  private final List<TypeConversion> conversions;
  private final StoredCodec codec;
  private final TypeSignature signature;
  private final MessageFingerprint fingerprint;

  private MessageType(Class<T> type, List<TypeConversion> conversions, StoredType stored) {
    RoundTripWarnings.log(stored.shape());
    this.type = type;
    this.conversions = conversions;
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
    List<TypeConversion> all = List.of(conversions);
    return new MessageType<>(type, all, StoredType.of(topic, List.of(type), all).get(0));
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
    return cast(codec.decode(payload));
  }

  SharedValue share(byte[] payload) {
    return new SharedValue(() -> codec.decode(payload), message -> codec.copier());
  }

  T cast(Object message) {
    return type.cast(message);
  }

  /** Returns whether both types decode a payload to the same value. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof MessageType<?> that
        && type == that.type
        && conversions.equals(that.conversions);
  }

  @Override
  public int hashCode() {
    return type.hashCode();
  }

  @Override
  public String toString() {
    return type.getName();
  }
}
