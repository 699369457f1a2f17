package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads and writes a stored value without its types. Jackson's tree model cannot serve, because it
 * drops tags. A leaf is a string, number, boolean, {@link ByteBuffer} or {@link
 * JsonToken#VALUE_NULL}.
 */
public final class CborTree {
  /** An object or a map. */
  public record Fields(Map<String, Object> byName) {}

  /** An array. */
  public record Elements(List<Object> all) {}

  /** A value with a CBOR tag. */
  public record Tagged(int tag, Object value) {}

  private CborTree() {}

  public static Object read(byte[] bytes) throws IOException {
    try (CBORParser in = CborCodec.FACTORY.createParser(bytes)) {
      in.nextToken();
      return read(in);
    }
  }

  private static Object read(CBORParser in) throws IOException {
    // The generator writes the tags of big numbers itself.
    int tag = in.currentToken().isNumeric() ? -1 : in.getCurrentTag();
    Object value =
        switch (in.currentToken()) {
          case START_OBJECT -> readFields(in);
          case START_ARRAY -> readElements(in);
          case VALUE_STRING -> in.getText();
          case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> ScalarChanges.number(in);
          case VALUE_TRUE, VALUE_FALSE -> in.getBooleanValue();
          case VALUE_EMBEDDED_OBJECT -> ByteBuffer.wrap(in.getBinaryValue());
          default -> JsonToken.VALUE_NULL;
        };
    return tag < 0 ? value : new Tagged(tag, value);
  }

  private static Fields readFields(CBORParser in) throws IOException {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      in.nextToken();
      fields.put(name, read(in));
    }
    return new Fields(fields);
  }

  private static Elements readElements(CBORParser in) throws IOException {
    List<Object> elements = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      elements.add(read(in));
    }
    return new Elements(elements);
  }

  public static byte[] write(Object tree) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (CBORGenerator out = CborCodec.FACTORY.createGenerator(bytes)) {
      write(out, tree);
    }
    return bytes.toByteArray();
  }

  private static void write(CBORGenerator out, Object node) throws IOException {
    if (node instanceof Tagged tagged) {
      out.writeTag(tagged.tag());
      write(out, tagged.value());
    } else if (node instanceof Fields fields) {
      out.writeStartObject();
      for (Map.Entry<String, Object> field : fields.byName().entrySet()) {
        out.writeFieldName(field.getKey());
        write(out, field.getValue());
      }
      out.writeEndObject();
    } else if (node instanceof Elements elements) {
      out.writeStartArray();
      for (Object element : elements.all()) {
        write(out, element);
      }
      out.writeEndArray();
    } else {
      writeLeaf(out, node);
    }
  }

  private static void writeLeaf(CBORGenerator out, Object leaf) throws IOException {
    if (leaf instanceof String text) {
      out.writeString(text);
    } else if (leaf instanceof Long number) {
      out.writeNumber(number.longValue());
    } else if (leaf instanceof Float number) {
      out.writeNumber(number.floatValue());
    } else if (leaf instanceof Double number) {
      out.writeNumber(number.doubleValue());
    } else if (leaf instanceof BigInteger number) {
      out.writeNumber(number);
    } else if (leaf instanceof BigDecimal number) {
      out.writeNumber(number);
    } else if (leaf instanceof Boolean flag) {
      out.writeBoolean(flag);
    } else if (leaf instanceof ByteBuffer buffer) {
      byte[] bytes = new byte[buffer.remaining()];
      buffer.duplicate().get(bytes);
      out.writeBinary(bytes);
    } else {
      out.writeNull();
    }
  }
}
