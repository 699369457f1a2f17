package io.actormesh.runtime.codec.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class InstantTextTest {

  private final Random random = new Random(1);

  @Test
  void formatsAndParsesAsTheJdkDoes() {
    for (int i = 0; i < 1_000; i++) {
      long unit = (long) Math.pow(10, i % 10);
      Instant instant =
          Instant.ofEpochSecond(
              random.nextLong(-70_000_000_000L, 300_000_000_000L),
              random.nextInt(1_000_000_000) / unit * unit);
      char[] altered = instant.toString().toCharArray();
      altered[random.nextInt(altered.length)] = "012369-:.TZz ".charAt(random.nextInt(13));

      assertThat(InstantText.format(instant)).isEqualTo(instant.toString());
      assertThat(InstantText.parse(instant.toString())).isEqualTo(instant);
      assertSameResult(new String(altered));
    }
  }

  @Test
  void parsesUnusualTextsAsTheJdkDoes() {
    for (String time :
        List.of(
            "24:00:00Z", "23:59:60Z", "01:02:03.Z", "01:02:03.5Z", "01:02:03+01:00", "01:02Z")) {
      assertSameResult("2024-02-29T" + time);
      assertSameResult("2023-02-29T" + time);
    }
    assertSameResult("");
    assertSameResult("0000-01-01T00:00:00.1234567891Z");
  }

  private static void assertSameResult(String text) {
    assertThat(parse(InstantText::parse, text)).as(text).isEqualTo(parse(Instant::parse, text));
  }

  private static Optional<Instant> parse(Function<String, Instant> parser, String text) {
    try {
      return Optional.of(parser.apply(text));
    } catch (DateTimeException invalid) {
      return Optional.empty();
    }
  }
}
