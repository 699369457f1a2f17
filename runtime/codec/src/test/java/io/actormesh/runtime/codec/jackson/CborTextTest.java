package io.actormesh.runtime.codec.jackson;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the detection of unpaired surrogates, including at the boundaries of scanned blocks. */
class CborTextTest {

  private static final String HIGH = String.valueOf(Character.MIN_HIGH_SURROGATE);
  private static final String LOW = String.valueOf(Character.MIN_LOW_SURROGATE);

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 126, 127, 128, 129, 255, 256, 400})
  void onlyUnpairedSurrogatesAreMalformedAtEveryPosition(int length) {
    String text = "x".repeat(length);
    assertThat(CborText.isWellFormed(text)).isTrue();
    for (int position = 0; position <= length; position++) {
      String before = text.substring(0, position);
      String after = text.substring(position);

      assertThat(CborText.isWellFormed(before + HIGH + LOW + after)).isTrue();
      assertThat(CborText.isWellFormed(before + HIGH + after)).isFalse();
      assertThat(CborText.isWellFormed(before + LOW + after)).isFalse();
      assertThat(CborText.isWellFormed(before + LOW + HIGH + after)).isFalse();
      assertThat(CborText.isWellFormed(before + HIGH + LOW + after + HIGH)).isFalse();
    }
  }
}
