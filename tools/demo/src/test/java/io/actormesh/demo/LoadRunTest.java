package io.actormesh.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.demo.LoadRun.Response;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LoadRunTest {

  private static final CustomerGroup GUESTS = new CustomerGroup("guest", "none", 3, 100);

  @Test
  void percentileIncludesOnlyMatchingResponses() {
    LoadRun run =
        new LoadRun(
            Stream.concat(
                    IntStream.rangeClosed(1, 100).mapToObj(millis -> response(200, millis)),
                    Stream.of(response(503, 5000), response(0, 9000)))
                .toList(),
            Duration.ofSeconds(2));

    assertThat(run.percentile(Response::served, 0.99)).isEqualTo(Duration.ofMillis(99));
    assertThat(run.perSecond(Response::served)).isEqualTo(50);
    assertThat(run.count(Response::rejected)).isEqualTo(1);
  }

  @Test
  void percentileIsZeroWithoutMatchingResponses() {
    assertThat(
            new LoadRun(List.of(response(429, 7)), Duration.ofSeconds(1))
                .percentile(Response::served, 0.5))
        .isZero();
  }

  private static Response response(int status, int millis) {
    return new Response(GUESTS, status, true, Duration.ofMillis(millis));
  }
}
