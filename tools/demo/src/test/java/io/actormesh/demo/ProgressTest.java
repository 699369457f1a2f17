package io.actormesh.demo;

import static io.actormesh.demo.WindowTest.outcome;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.demo.Outcome.Kind;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProgressTest {

  private final Outcomes outcomes = new Outcomes();
  private final AtomicLong nanos = new AtomicLong();
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void progressLinesAddUpToAllRequestsAndFailures(boolean terminal) {
    Progress progress =
        new Progress(outcomes, new PrintStream(output, true, UTF_8), terminal, nanos::get);
    SplittableRandom random = new SplittableRandom(7);
    for (int second = 0; second < 63; second++) {
      for (int request = random.nextInt(20); request > 0; request--) {
        outcomes.add(outcome(1, 0, 1, random.nextInt(10) == 0 ? Kind.LOST : Kind.SUCCEEDED));
      }
      nanos.addAndGet(Duration.ofSeconds(1).toNanos());
      progress.tick();
      if (random.nextInt(8) == 0) {
        progress.flush();
      }
    }
    progress.flush();

    assertThat(sum("(\\d+) requests ")).isEqualTo(outcomes.all().requests());
    assertThat(sum("(\\d+) failed")).isPositive().isEqualTo(outcomes.all().failures().size());
  }

  private int sum(String pattern) {
    return Pattern.compile(pattern)
        .matcher(output.toString(UTF_8))
        .results()
        .mapToInt(match -> Integer.parseInt(match.group(1)))
        .sum();
  }
}
