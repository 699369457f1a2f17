package io.actormesh.benchmarks.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link HttpLoad} against one node that hosts all tiers of the hotel search. */
@Tag("extended")
class MeshHotelSearchTest {

  /** A generator that spaces arrivals evenly, so that their number is known. */
  private static final RandomGenerator EVEN_ARRIVALS =
      new RandomGenerator() {
        @Override
        public long nextLong() {
          throw new UnsupportedOperationException();
        }

        @Override
        public double nextExponential() {
          return 1;
        }
      };

  private static MeshNode node;

  @BeforeAll
  static void start() {
    MeshNodeBuilder builder =
        MeshNode.builder()
            .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "0", "MESH_ADMIN_PORT", "0"));
    for (Tier tier : Tier.values()) {
      builder = MeshHotelSearch.host(tier, builder);
    }
    node = builder.start();
    await().until(node::ready);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void closedLoopReceivesOnlySuccessfulResponses() throws IOException {
    try (HttpLoad load = load(HotelData.REQUEST_TARGET)) {
      HttpLoad.Result result = load.closedLoop(4, 0.1);

      assertThat(result.failures()).isZero();
      assertThat(result.latencyNanos().getTotalCount()).isGreaterThanOrEqualTo(4);
    }
  }

  @Test
  void openLoopSendsEveryRequestThatIsDue() throws IOException {
    try (HttpLoad load = load(HotelData.REQUEST_TARGET)) {
      HttpLoad.Result result = load.openLoop(100, 0.095, EVEN_ARRIVALS);

      assertThat(result.failures()).isZero();
      assertThat(result.latencyNanos().getTotalCount()).isEqualTo(10);
    }
  }

  @Test
  void errorResponsesCountAsFailuresAndHaveNoLatency() throws IOException {
    try (HttpLoad load = load("/unknown")) {
      HttpLoad.Result result = load.openLoop(100, 0.095, EVEN_ARRIVALS);

      assertThat(result.failures()).isEqualTo(10);
      assertThat(result.latencyNanos().getTotalCount()).isZero();
    }
  }

  private static HttpLoad load(String target) throws IOException {
    return new HttpLoad(List.of(node.httpPort().orElseThrow()), target);
  }
}
