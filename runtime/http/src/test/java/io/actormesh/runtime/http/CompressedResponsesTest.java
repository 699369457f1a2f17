package io.actormesh.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CompressedResponsesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gzip | true",
        "gzip, deflate, br | true",
        "br;q=1.0, GZIP;q=0.8 | true",
        "x-gzip | true",
        "* | true",
        "'' | false",
        "br, deflate | false",
        "gzip;q=0 | false",
        "gzip; q=0.000, * | false",
        "*;q=0 | false",
        "identity | false",
        "identity;q=1, gzip;q=0.5 | false",
        "gzip;q=abc | false"
      })
  void detectsGzipInAcceptEncoding(String acceptEncoding, boolean expected) {
    assertThat(CompressedResponses.acceptsGzip(acceptEncoding)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2_000, 2_001, 50_000})
  void chunksFormSingleGzipStream(int chunkSize) throws Exception {
    byte[] plain = new byte[50_000];
    new Random(7).nextBytes(plain);
    Arrays.fill(plain, 10_000, 40_000, (byte) 'a');
    ByteArrayOutputStream sent = new ByteArrayOutputStream();
    GzipChunks chunks = new GzipChunks(plain, chunkSize);
    while (chunks.hasNext()) {
      ByteString next = chunks.next();
      assertThat(next.size()).isPositive();
      sent.write(next.toArray());
    }

    assertThat(new GZIPInputStream(new ByteArrayInputStream(sent.toByteArray())).readAllBytes())
        .isEqualTo(plain);
  }

  @Test
  void decompressionStopsAtLimit() throws Exception {
    byte[] bomb = GzipChunks.compressAll(new byte[50_000_000]).toArray();

    assertThat(bomb).hasSizeLessThan(250_000);
    assertThat(CompressedBodies.decompress("gzip", bomb, 1001)).hasSize(1001);
  }
}
