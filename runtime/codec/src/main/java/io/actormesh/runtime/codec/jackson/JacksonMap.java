package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.codec.value.MapKeyText;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** Encodes maps as objects. */
public final class JacksonMap extends JacksonValue {
  private final MapKeyText keys;
  private final JacksonValue value;
  private final JacksonFormat format;

  public JacksonMap(MapKeyText keys, JacksonValue value, JacksonFormat format) {
    this.keys = keys;
    this.value = value;
    this.format = format;
  }

  @Override
  public void write(JsonGenerator out, Object map) throws IOException {
    out.writeStartObject();
    for (Map.Entry<?, ?> entry : ((Map<?, ?>) map).entrySet()) {
      if (entry.getKey() == null) {
        throw FieldProblem.unwritable("map key must not be null");
      }
      String key = keys.text(entry.getKey());
      try {
        out.writeFieldName(key);
        value.writeElement(out, entry.getValue());
      } catch (IOException | RuntimeException thrown) {
        throw FieldProblem.whileWriting(thrown).atKey(key);
      }
    }
    out.writeEndObject();
  }

  @Override
  public Object read(JsonParser in) throws IOException {
    expect(in, JsonToken.START_OBJECT, "an object");
    Map<Object, Object> entries = new LinkedHashMap<>();
    for (String key = in.nextFieldName(); key != null; key = in.nextFieldName()) {
      readInto(entries, key, in);
    }
    expect(in, JsonToken.END_OBJECT, "a field name");
    return entries;
  }

  private void readInto(Map<Object, Object> entries, String key, JsonParser in) {
    try {
      Object parsed =
          keys.read(format == JacksonFormat.JSON ? JacksonScalars.requireWellFormed(key) : key);
      in.nextToken();
      if (entries.put(parsed, value.readElement(in, format)) != null) {
        throw FieldProblem.unreadable("duplicate map key");
      }
    } catch (IOException | RuntimeException thrown) {
      throw FieldProblem.whileReading(thrown).atKey(key);
    }
  }
}
