package io.actormesh.throttle.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.Rate;
import io.actormesh.throttle.Work;
import io.actormesh.throttle.quota.SimulatedStreams.Pipeline;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests stream quotas in virtual time. The tests with a node parameter run once for each of three
 * nodes, so that they cover the coordinator and the other nodes.
 */
class StreamQuotaTest {

  private static final Rate HUNDRED = Rate.perSecond(100);

  private final SimulatedStreams mesh = new SimulatedStreams(3);

  private List<Pipeline> startOnAllNodes() {
    return IntStream.range(0, 3).mapToObj(node -> mesh.start(node, HUNDRED)).toList();
  }

  @ParameterizedTest
  @CsvSource({
    // nodes, nodes with a stream, permits, period in seconds, burst, cost, duration in seconds
    "1, 1, 100, 1, 10, 1, 20",
    "3, 1, 100, 1, 10, 1, 20",
    "3, 3, 100, 1, 10, 1, 20",
    "10, 1, 100, 1, 1, 1, 20",
    "10, 7, 100, 1, 1, 1, 20",
    "3, 1, 1, 1, 1, 1, 500",
    "3, 2, 1, 1, 1, 1, 500",
    "3, 3, 1, 1, 1, 1, 500",
    "3, 2, 2, 60, 1, 1, 1500",
    "3, 2, 100, 1, 10, 250, 1000",
    "3, 2, 100000, 1, 1, 20, 10"
  })
  void saturatedStreamsUseTheRateWithinOnePercent(
      int nodes, int streams, long permits, int period, long burst, long cost, int seconds) {
    SimulatedStreams cluster = new SimulatedStreams(nodes);
    Rate rate = new Rate(permits, Duration.ofSeconds(period), burst);
    for (int node = 0; node < streams; node++) {
      var unused = cluster.start(node, rate, cost, 0);
    }
    double perSecond = (double) permits / period;
    assertThat((double) cluster.run(2))
        .isLessThanOrEqualTo(2.1 * perSecond + burst + streams * cost);
    double expected = perSecond * seconds;
    assertThat((double) cluster.run(seconds))
        .isCloseTo(expected, within(Math.max(expected / 100, (double) streams * cost)));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void singleStreamGetsTheWholeRateWhenNoOtherNodeKnowsTheQuota(int node) {
    var unused = mesh.start(node, HUNDRED);
    assertThat(mesh.run(1)).isBetween(80L, 110L);
    assertThat(mesh.run(10)).isBetween(990L, 1005L);
  }

  @Test
  void nodesGetEqualSharesRegardlessOfTheirNumberOfStreams() {
    Pipeline alone = mesh.start(0, HUNDRED);
    List<Pipeline> together = List.of(mesh.start(1, HUNDRED), mesh.start(1, HUNDRED));
    assertThat(mesh.run(20)).isBetween(1980L, 2020L);
    assertThat(alone.elements).isBetween(980L, 1020L);
    assertThat(together).allMatch(stream -> stream.elements > 0);
  }

  @ParameterizedTest
  @ValueSource(ints = {25, 100, 700, 3000})
  void saturatedStreamGetsWhatASlowStreamLeaves(int pauseMillis) {
    Pipeline slow = mesh.start(0, HUNDRED, 1, pauseMillis);
    var unused = mesh.start(1, HUNDRED);
    assertThat(mesh.run(60)).isBetween(5820L, 6020L);
    assertThat(slow.elements).isGreaterThan(60_000L / pauseMillis * 8 / 10);
  }

  @Test
  void streamsThatTakeTurnsStayWithinTheRate() {
    long total = 0;
    for (int second = 0; second < 60; second++) {
      Pipeline stream = mesh.start(second % 3, HUNDRED);
      total += mesh.run(1);
      stream.stop();
    }
    assertThat(total).isBetween(5000L, 6020L);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void survivorsTakeOverTheShareOfACrashedNode(int crashed) {
    var unused = startOnAllNodes();
    assertThat(mesh.run(3)).isBetween(290L, 320L);
    mesh.crash(crashed);
    assertThat(mesh.run(3)).isBetween(190L, 240L);
    mesh.updateMembership(all -> true);
    assertThat(mesh.run(3)).isBetween(190L, 230L);
    mesh.updateMembership(node -> node != crashed);
    assertThat(mesh.run(1)).isBetween(80L, 115L);
    assertThat(mesh.run(10)).isBetween(990L, 1015L);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void joiningAndLeavingNodeKeepsTheTotal(int joiner) {
    mesh.updateMembership(node -> node != joiner);
    var unused = mesh.start((joiner + 1) % 3, HUNDRED);
    assertThat(mesh.run(3)).isBetween(280L, 315L);
    mesh.updateMembership(all -> true);
    Pipeline joined = mesh.start(joiner, HUNDRED);
    assertThat(mesh.run(1)).isBetween(90L, 120L);
    assertThat(mesh.run(10)).isBetween(985L, 1010L);
    assertThat(joined.elements).isBetween(520L, 570L);
    joined.stop();
    mesh.updateMembership(node -> node != joiner);
    assertThat(mesh.run(10)).isBetween(970L, 1010L);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void partitionOfTheLeaseHolderAddsAtMostOneSecondOfTheRate(int holder) {
    var unused = mesh.start(holder, HUNDRED);
    assertThat(mesh.run(3)).isBetween(280L, 315L);
    mesh.partition(node -> node == holder);
    var unusedOthers = startOnAllNodes();
    mesh.updateMembership(all -> true);
    assertThat(mesh.run(2)).isBetween(190L, 300L);
    assertThat(mesh.run(20)).isBetween(1980L, 2020L);
    mesh.partition(node -> false);
    mesh.updateMembership(all -> true);
    assertThat(mesh.run(10)).isBetween(985L, 1020L);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "0, 2", "1, 0", "1, 2", "2, 0", "2, 1"})
  void undetectedPartitionAddsAtMostTheEqualShareOfTheIsolatedNode(int isolated, int other) {
    var unused = mesh.start(other, HUNDRED);
    assertThat(mesh.run(3)).isBetween(280L, 315L);
    mesh.partition(node -> node == isolated);
    var unusedIsolated = mesh.start(isolated, HUNDRED);
    assertThat(mesh.run(6)).isLessThanOrEqualTo(6 * 100 + 6 * 100 / 3 + 10);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void lowestRateAppliesAndBothNodesWarnUntilTheConflictEnds(int low) {
    StreamQuota idle = mesh.declare(low, Rate.perSecond(20));
    int high = (low + 1) % 3;
    var unused = mesh.start(high, HUNDRED);
    assertThat(mesh.run(30)).isBetween(590L, 615L);
    assertThat(mesh.warnings)
        .hasSize(2)
        .allSatisfy(warning -> assertThat(warning).contains("'partner'", "20.0", "100.0"));
    assertThat(idle.warnings()).hasSize(1);

    mesh.crash(low);
    mesh.updateMembership(all -> true);
    assertThat(mesh.run(10)).isLessThanOrEqualTo(200);
    mesh.updateMembership(node -> node != low);
    assertThat(mesh.run(10)).isBetween(960L, 1010L);
    assertThat(mesh.declare(high, HUNDRED).warnings()).isEmpty();
  }

  @Test
  void nodeRejectsASecondRateForOneName() {
    StreamQuota quota = mesh.declare(0, HUNDRED);
    assertThat(mesh.declare(0, new Rate(6000, Duration.ofMinutes(1), 10))).isSameAs(quota);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> mesh.declare(0, Rate.perSecond(200)))
        .withMessageContainingAll("'partner'", "200.0", "100.0");
    assertThatIllegalArgumentException().isThrownBy(() -> mesh.declare(0, HUNDRED.withBurst(5)));
  }

  @Test
  void nodesStopTickingWhenTheStreamsHaveEndedAndResumeForANewStream() {
    List<Pipeline> streams = startOnAllNodes();
    assertThat(mesh.run(3)).isPositive();
    streams.forEach(Pipeline::stop);
    assertThat(mesh.run(5)).isZero();
    assertThat(mesh.isQuiet()).isTrue();

    var unused = mesh.start(1, HUNDRED);
    assertThat(mesh.run(10)).isBetween(970L, 1015L);
  }

  @Test
  void unusedPermitIsRefunded() {
    StreamQuota quota = mesh.declare(0, Rate.perSecond(1));
    assertThat(quota.tryAcquire(Work.ONE, 0).admitted()).isTrue();
    assertThat(quota.tryAcquire(Work.ONE, 0).admitted()).isFalse();
    quota.release(Work.ONE, Outcome.UNUSED, 0, 0);
    assertThat(quota.tryAcquire(Work.ONE, 0).admitted()).isTrue();
  }
}
