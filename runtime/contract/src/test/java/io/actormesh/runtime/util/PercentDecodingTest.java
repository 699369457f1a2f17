package io.actormesh.runtime.util;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PercentDecodingTest {

  @Test
  void decodesOnceAndKeepsInvalidEscapes() {
    assertThat(PercentDecoding.decodeOctets("%252e+%zz%%41%e9%4", octet -> false))
        .isEqualTo("%2e+%zz%Aé%4");
  }

  @Test
  void decodesUtf8AndKeepsReservedCharactersInUppercase() {
    assertThat(PercentDecoding.decodeUtf8("/é%c3%a9%2f%e2%2A".getBytes(UTF_8), "/"))
        .isEqualTo("/éé%2F\uFFFD*");
  }
}
