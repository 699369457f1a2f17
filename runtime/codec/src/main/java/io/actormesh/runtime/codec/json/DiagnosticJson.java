package io.actormesh.runtime.codec.json;

import io.actormesh.runtime.codec.jackson.JacksonValue;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Writes messages and replies as JSON for operators. The JSON has the Java names of the fields and
 * includes private fields, but omits ignored and write-only fields. This class is thread-safe.
 */
public final class DiagnosticJson {
  private final Map<Shape, JacksonValue> codecs = new ConcurrentHashMap<>();

  /** Creates an instance. The codec of each shape is built on first use. */
  public DiagnosticJson() {}

  /**
   * Writes a message without its reply ref.
   *
   * @throws CodecException if the message cannot be encoded
   */
  public <C> byte[] writeMessage(Operation<C> operation, C message) {
    return write(operation.message(), message);
  }

  /**
   * Writes a reply. For a {@code StatusReply}, pass the wrapped value.
   *
   * @throws CodecException if the operation has no single reply or the reply cannot be encoded
   */
  public byte[] writeReply(Operation<?> operation, Object reply) {
    return write(operation.reply().orElseThrow(JsonMessages::noSingleReply), reply);
  }

  private byte[] write(Shape shape, Object value) {
    JacksonValue codec = codecs.get(shape);
    if (codec == null) {
      codec = codecs.computeIfAbsent(shape, new JsonValues(JsonTarget.DIAGNOSTIC)::of);
    }
    return JsonMessages.write(codec, value);
  }
}
