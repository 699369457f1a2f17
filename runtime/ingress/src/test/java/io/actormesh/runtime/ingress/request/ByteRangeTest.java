package io.actormesh.runtime.ingress.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class ByteRangeTest {
  private static final String[] PIECES = {
    "-", "-", ",", " ", "0", "1", "7", "9223372036854775807", "x", "="
  };

  @Test
  void anyHeaderIsIgnoredOrSelectsBytesOfTheFile() {
    Random random = new Random(1);
    int parsed = 0;
    for (int i = 0; i < 10_000; i++) {
      StringBuilder header = new StringBuilder("bytes=");
      random.ints(random.nextInt(6), 0, PIECES.length).forEach(n -> header.append(PIECES[n]));
      long length = 1L + random.nextInt(100);
      ByteRange range = ByteRange.parse(header.toString(), length).orElse(null);
      if (range != null) {
        parsed++;
        assertThat(range.start()).as("%s", header).isBetween(0L, range.end());
        assertThat(range.end()).as("%s", header).isLessThanOrEqualTo(length);
      }
    }
    assertThat(parsed).isGreaterThan(500);
  }
}
