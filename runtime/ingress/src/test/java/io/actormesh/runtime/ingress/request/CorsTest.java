package io.actormesh.runtime.ingress.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.config.IngressSecurity;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CorsTest {
  private final SplittableRandom random = new SplittableRandom(1);

  private String pick(String... values) {
    return values[random.nextInt(values.length)];
  }

  private String origin(String... prefixes) {
    return pick("http://", "https://")
        + pick(prefixes)
        + pick("a.test", "b.a.test")
        + pick("", ":80");
  }

  private static Pattern pattern(String allowed) {
    return Pattern.compile(allowed.replace(".", "\\.").replace("*", "[a-z0-9-][a-z0-9.-]*"));
  }

  @Test
  void allowsTheOriginsOfALinearSearch() {
    for (int round = 0; round < 100; round++) {
      List<String> origins = Stream.generate(() -> origin("", "*.")).limit(round % 6).toList();
      List<Pattern> patterns = origins.stream().map(CorsTest::pattern).toList();
      Cors cors =
          new Cors(
              new IngressSecurity.Cors(
                  origins, List.of(), List.of(), List.of(), false, Duration.ZERO));
      for (int i = 0; i < 50; i++) {
        String origin = origin("", "*.", ".", "x", "X.", ".x.", "x.y-1.", "x@y.", "x/y.");
        String lower = origin.toLowerCase(Locale.ROOT);
        assertThat(cors.allows(origin))
            .as("%s in %s", origin, origins)
            .isEqualTo(patterns.stream().anyMatch(each -> each.matcher(lower).matches()));
      }
    }
  }
}
