package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.FileAddresses;
import io.actormesh.runtime.codec.value.FileBytes;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.contract.FormFile;
import java.io.IOException;

/** Encodes a file for another node, or describes it in diagnostic JSON. A file is never stored. */
public final class JacksonFile extends JacksonValue {

  private final FileAddresses addresses;
  private final JacksonFormat format;

  public JacksonFile(FileAddresses addresses, JacksonFormat format) {
    this.addresses = addresses;
    this.format = format;
  }

  @Override
  public void write(JsonGenerator out, Object value) throws IOException {
    FormFile file = (FormFile) value;
    switch (format) {
      case WIRE -> out.writeBinary(FileBytes.encode(file, addresses));
      case STORED ->
          throw FieldProblem.unwritable(
              "a FormFile cannot be stored, because it is removed when its request ends; copy the"
                  + " contents to your own storage and store their key");
      case JSON -> {
        out.writeStartObject();
        out.writeStringField("name", file.name());
        out.writeStringField("mediaType", file.mediaType());
        out.writeNumberField("size", file.size());
        out.writeEndObject();
      }
    }
  }

  @Override
  public Object read(JsonParser in) throws IOException {
    expect(in, JsonToken.VALUE_EMBEDDED_OBJECT, "a file");
    return FileBytes.decode(in.getBinaryValue(), addresses);
  }
}
