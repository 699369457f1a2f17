package io.actormesh.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.demo.Outcome.Kind;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WindowTest {

  @Test
  void percentilesUseNearestRank() {
    Window window =
        Window.of(
            IntStream.rangeClosed(1, 100).mapToObj(i -> outcome(0, 0, i, Kind.SUCCEEDED)).toList());

    assertThat(window.percentile(0.5)).isEqualTo(Duration.ofMillis(50));
    assertThat(window.percentile(0.99)).isEqualTo(Duration.ofMillis(99));
    assertThat(Window.of(List.of()).percentile(0.5)).isZero();
  }

  @Test
  void everyFailureExceptLoadSheddingIsALostRequest() {
    Outcome shed =
        new Outcome(1, "n1", "catalog/find", null, 0, 1, Kind.FAILED, "MESH-OVERLOADED", "no", "");
    Outcome slow = outcome(1, 0, 14_000, Kind.SUCCEEDED);

    assertThat(Window.of(List.of(shed, slow)).lostRequests()).isEmpty();
    assertThat(Window.of(List.of(shed, outcome(1, 0, 1, Kind.LOST))).lostRequests())
        .singleElement()
        .asString()
        .contains("1 LOST");
  }

  @Test
  void rateCountsOnlySuccessesAndIncludesTheWaitForTheLastResponse() {
    Window window =
        Window.of(
            List.of(
                outcome(1, 100, 110, Kind.SUCCEEDED),
                outcome(2, 110, 120, Kind.LOST),
                outcome(3, 120, 600, Kind.SUCCEEDED)));
    assertThat(window.successesPerSecond()).isEqualTo(4);
    assertThat(Window.of(List.of()).successesPerSecond()).isZero();
  }

  @Test
  void failuresAreCountedByCode() {
    Window window =
        Window.of(
            List.of(
                outcome(1, 0, 1, Kind.LOST),
                outcome(1, 1, 2, Kind.SUCCEEDED),
                outcome(1, 2, 3, Kind.LOST)));

    assertThat(window.failureCodes()).isEqualTo("2 LOST");
  }

  static Outcome outcome(int client, int startMillis, int endMillis, Kind kind) {
    return new Outcome(
        client,
        "n1",
        "catalog/find",
        null,
        Duration.ofMillis(startMillis).toNanos(),
        Duration.ofMillis(endMillis).toNanos(),
        kind,
        kind == Kind.SUCCEEDED ? "" : kind.name(),
        "",
        "");
  }
}
