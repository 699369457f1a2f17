package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.ReferenceText;
import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.contract.Shape;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Encodes single values of one shape in the CBOR format of the links. This class is thread-safe.
 */
public final class ValueCodec {

  private final JacksonValue value;

  /** Creates a codec for values of the given shape. */
  public ValueCodec(Shape shape, ReferenceText references) {
    this(new JacksonValues(JacksonFormat.WIRE, references).of(shape));
  }

  public ValueCodec(JacksonValue value) {
    this.value = value;
  }

  /**
   * Encodes a value.
   *
   * @throws CodecException if a field cannot be encoded; the message names the field
   */
  public byte[] encode(Object object) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);
    try {
      try (CBORGenerator out = CborCodec.FACTORY.createGenerator(bytes)) {
        value.writeNonNull(out, object);
      }
      return bytes.toByteArray();
    } catch (IOException | RuntimeException thrown) {
      throw FieldProblem.whileWriting(thrown).toCodecException();
    }
  }

  /**
   * Decodes a value.
   *
   * @throws CodecException if the bytes are not a valid value; the message names the field
   */
  public Object decode(byte[] bytes) {
    return decode(bytes, null);
  }

  public Object decode(byte[] bytes, @Nullable Drift drift) {
    try (CBORParser in = CborCodec.FACTORY.createParser(bytes)) {
      in.assignCurrentValue(drift);
      in.nextToken();
      return value.read(in);
    } catch (IOException | RuntimeException thrown) {
      throw FieldProblem.whileReading(thrown).toCodecException();
    }
  }
}
