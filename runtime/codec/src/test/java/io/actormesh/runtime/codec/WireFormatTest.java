package io.actormesh.runtime.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.codec.value.Carried;
import io.actormesh.runtime.codec.value.Carried.Command;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.CompositeShape.Component;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Tests that the wire format of each codec is identical to that of its first release. During a
 * rolling update, old and new nodes must be able to decode each other's messages.
 */
class WireFormatTest {
  private static final HexFormat HEX = HexFormat.of();
  private static final String SCHEMA = "schema text";

  @Test
  void encodingAndSchemaMatchFirstRelease() throws IOException {
    assertThat(currentEncodings()).isEqualTo(pinnedEncodings());
  }

  @Test
  void decodesMessagesOfFirstRelease() throws IOException {
    Map<String, String> messages = pinnedEncodings();
    messages.remove(SCHEMA);
    for (Map.Entry<String, String> line : messages.entrySet()) {
      String[] key = line.getKey().split(" ", 2);
      Command read =
          Wire.request(
              Codecs.named(key[1]), Carried.OPERATION, HEX.parseHex(line.getValue()), null);
      assertThat(read)
          .as(line.getKey())
          .usingRecursiveComparison()
          .isEqualTo(Carried.message(key[0]));
    }
  }

  private static Map<String, String> currentEncodings() {
    Map<String, String> encodings = new TreeMap<>(Map.of(SCHEMA, Carried.OPERATION.schema()));
    for (Component component : Carried.OPERATION.message().components()) {
      for (PayloadCodec codec : List.of(Codecs.cbor(), Codecs.kryo(), Codecs.compact())) {
        byte[] bytes = Wire.request(codec, Carried.OPERATION, Carried.message(component.name()));
        encodings.put(component.name() + " " + codec.name(), HEX.formatHex(bytes));
      }
    }
    return encodings;
  }

  private static Map<String, String> pinnedEncodings() throws IOException {
    try (InputStream file = WireFormatTest.class.getResourceAsStream("wire-format.txt")) {
      return new TreeMap<>(
          new String(file.readAllBytes(), UTF_8)
              .lines()
              .filter(line -> !line.startsWith("#"))
              .map(line -> line.split(" ", 3))
              .collect(Collectors.toMap(line -> line[0] + " " + line[1], line -> line[2])));
    }
  }
}
