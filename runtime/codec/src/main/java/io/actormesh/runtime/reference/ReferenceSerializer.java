package io.actormesh.runtime.reference;

import io.actormesh.runtime.codec.CodecException;
import java.io.NotSerializableException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/**
 * The Pekko serializer for messages to the actor references of a contract. It serializes an
 * envelope, but deserializes the bare message. The manifest is a type ID of a contract on the
 * receiving node, so a peer cannot select any other class. This class is thread-safe.
 */
public final class ReferenceSerializer extends SerializerWithStringManifest {

  /** All nodes must agree on this ID. */
  private static final int IDENTIFIER = 7_355_046;

  private final ConcurrentMap<String, MessageType> types = new ConcurrentHashMap<>();

  /** Creates the serializer. Pekko calls this constructor once for each actor system. */
  public ReferenceSerializer() {}

  static ReferenceSerializer of(ActorSystem<?> system) {
    return (ReferenceSerializer)
        SerializationExtension.get(system).serializerByIdentity().apply(IDENTIFIER);
  }

  /** Returns the mutable map of the message types that this node can receive, by type ID. */
  ConcurrentMap<String, MessageType> types() {
    return types;
  }

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object envelope) {
    return ((ReferenceMessage) envelope).typeId();
  }

  @Override
  public byte[] toBinary(Object object) {
    ReferenceMessage envelope = (ReferenceMessage) object;
    try {
      return envelope.type().encode(envelope.message());
    } catch (CodecException e) {
      throw new IllegalArgumentException(
          "Failed to serialize " + envelope + ": " + e.getMessage(), e);
    }
  }

  /**
   * Decodes a message. If it is unreadable, Pekko logs the exception, drops the message and keeps
   * the connection.
   */
  @Override
  public Object fromBinary(byte[] bytes, String typeId) throws NotSerializableException {
    MessageType type = types.get(typeId);
    if (type == null) {
      throw new NotSerializableException(
          "Received a message for an ActorRef of a contract that this node does not know. Host the"
              + " service or create a client for it on this node.");
    }
    try {
      return type.decode(bytes);
    } catch (CodecException e) {
      throw new NotSerializableException(
          "Failed to deserialize a message for an ActorRef: " + e.getMessage());
    }
  }
}
