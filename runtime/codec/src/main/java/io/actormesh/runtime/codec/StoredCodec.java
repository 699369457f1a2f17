package io.actormesh.runtime.codec;

import io.actormesh.runtime.contract.Shape;
import java.nio.charset.StandardCharsets;

/**
 * Encodes values of one shape for persistent storage, so that later releases can read them. Uses
 * the same CBOR encoding as messages between nodes.
 */
public final class StoredCodec {

  private final Shape shape;
  private final ValueCodec codec;

  /** Creates a codec for values of the given shape. */
  public StoredCodec(Shape shape) {
    this.shape = shape;
    this.codec = new ValueCodec(new JacksonValues(JacksonFormat.STORED).of(shape));
  }

  /**
   * Encodes a value.
   *
   * @throws CodecException if a field cannot be encoded; the message names the field
   */
  public byte[] encode(Object stored) {
    return codec.encode(stored);
  }

  /**
   * Decodes a stored value.
   *
   * @throws CodecException if the bytes are not a valid value; the message names the field
   */
  public Object decode(byte[] bytes) {
    return codec.decode(bytes);
  }

  /**
   * Returns a value as JSON for operators, in the format of {@link DiagnosticJson}.
   *
   * @throws CodecException if the value cannot be encoded
   */
  public String toJson(Object stored) {
    byte[] json = JsonMessages.write(new JsonValues(JsonTarget.DIAGNOSTIC).of(shape), stored);
    return new String(json, StandardCharsets.UTF_8);
  }
}
