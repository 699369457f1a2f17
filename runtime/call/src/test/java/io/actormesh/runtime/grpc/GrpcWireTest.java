package io.actormesh.runtime.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class GrpcWireTest {

  @Test
  void deframesMessagesRegardlessOfChunkBoundaries() {
    byte[] stream = {0, 0, 0, 0, 3, 1, 2, 3, 0, 0, 0, 0, 0, 1, 0, 0, 0, 1, 9};
    for (int size = 1; size <= stream.length; size++) {
      GrpcDeframer deframer = new GrpcDeframer(3);
      List<String> messages = new ArrayList<>();
      for (int from = 0; from < stream.length; from += size) {
        ByteBuffer chunk = ByteBuffer.wrap(stream, from, Math.min(size, stream.length - from));
        for (GrpcMessage m = deframer.read(chunk); m != null; m = deframer.read(chunk)) {
          byte[] bytes = Arrays.copyOfRange(m.bytes(), m.offset(), m.offset() + m.length());
          messages.add(Arrays.toString(bytes) + m.compressed());
        }
      }
      deframer.end();
      assertThat(messages).containsExactly("[1, 2, 3]false", "[]false", "[9]true");
    }
  }

  @Test
  void rejectsInvalidPrefixesAndTruncatedMessages() {
    assertThatThrownBy(() -> new GrpcDeframer(9).read(ByteBuffer.wrap(new byte[] {2, 0, 0, 0, 0})))
        .hasMessageContaining("flag 2");
    byte[] huge = {0, -1, -1, -1, -1};
    assertThatThrownBy(() -> new GrpcDeframer(9).read(ByteBuffer.wrap(huge)))
        .hasMessageContaining("4294967295 bytes");
    GrpcDeframer deframer = new GrpcDeframer(1 << 30);
    assertThat(deframer.read(ByteBuffer.wrap(new byte[] {0, 1, 0, 0, 0, 7}))).isNull();
    assertThat(deframer.bufferedBytes()).isLessThan(16);
    assertThatThrownBy(deframer::end).hasMessageContaining("middle");
    assertThatThrownBy(() -> new GrpcMessage(huge, 0, 5, true).decompress(9))
        .hasMessageContaining("gzip");
  }

  @Test
  void parsesAndFormatsTimeouts() {
    assertThat(GrpcHeaders.parseTimeout("250m")).isEqualTo(Duration.ofMillis(250));
    assertThat(GrpcHeaders.parseTimeout("99999999H")).isGreaterThan(Duration.ofDays(365));
    assertThat(List.of("", "S", "1", "1s", "-1S", "123456789n"))
        .allMatch(value -> GrpcHeaders.parseTimeout(value) == null);
    assertThat(GrpcHeaders.formatTimeout(1_500_000_000)).isEqualTo("1500000u");
  }

  @Test
  void encodesAndTruncatesStatusMessages() {
    assertThat(GrpcHeaders.encodeMessage(" ö%\n ")).isEqualTo("%20%C3%B6%25%0A%20");
    assertThat(GrpcHeaders.decodeMessage("%C3%B6%zz%0A")).isEqualTo("ö%zz\n");
    assertThat(GrpcHeaders.decodeMessage(GrpcHeaders.encodeMessage("€".repeat(5000))))
        .matches("€{200,300}\\.\\.\\.");
  }

  @Test
  void grpcWebIsNotGrpc() {
    assertThat(GrpcHeaders.isGrpc("application/grpc+proto")).isTrue();
    assertThat(GrpcHeaders.isGrpc("application/grpc-web")).isFalse();
  }
}
