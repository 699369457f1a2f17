package io.actormesh.router.resilience;

import static io.actormesh.router.AttemptResult.ANSWERED;
import static io.actormesh.router.AttemptResult.FAILED;
import static io.actormesh.router.AttemptResult.LOST;
import static io.actormesh.router.AttemptResult.OVERLOADED;
import static io.actormesh.router.AttemptResult.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.actormesh.router.AttemptResult;
import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.balance.RoundRobin;
import io.actormesh.router.balance.TestEndpoints;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class OutlierDetectorTest {

  private static final Duration SECOND = Duration.ofSeconds(1);

  // The tests use round robin, which ignores load and failures, so that only outlier detection
  // affects the distribution of calls.
  private static final BalanceSettings ROUND_ROBIN =
      BalanceSettings.DEFAULTS.withAlgorithm(RoundRobin.NAME);

  private final Traffic traffic = new Traffic(3, 100, ROUND_ROBIN);

  @Test
  void failingEndpointIsEjectedAndReceivesOnlyProbes() {
    traffic.run(SECOND, OutlierDetectorTest::healthy);
    traffic.run(SECOND, only(0, FAILED));
    int[] calls = traffic.run(Duration.ofSeconds(60), only(0, FAILED));
    // The endpoint is probed at intervals of about 5, 10, 15 and 20 seconds, so it receives about
    // four of the 6,000 calls in this minute.
    assertThat(calls[0]).isBetween(3, 5);
    assertThat(traffic.events).containsExactly("n/0 ejected");
    assertThat(traffic.endpoints.get(0).exclusion()).isEqualTo("5 consecutive failures");
  }

  static Stream<Arguments> balancersAndFaults() {
    return Balancers.names().stream()
        .flatMap(name -> Stream.of(FAILED, OVERLOADED).map(fault -> Arguments.of(name, fault)));
  }

  @ParameterizedTest
  @MethodSource("balancersAndFaults")
  void failingOrOverloadedEndpointGetsUnderTwoPercentAfterTwoSeconds(
      String balancer, AttemptResult fault) {
    Traffic simulation = new Traffic(3, 300, BalanceSettings.DEFAULTS.withAlgorithm(balancer));
    simulation.run(Duration.ofSeconds(5), OutlierDetectorTest::healthy);
    simulation.run(Duration.ofSeconds(2), only(1, fault));
    int[] calls = simulation.run(Duration.ofSeconds(60), only(1, fault));
    assertThat(calls[1]).isLessThan(Arrays.stream(calls).sum() / 50);
  }

  @Test
  void recordingAttemptDoesNotAllocate() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    RoutedCall call = RoutedCall.at(traffic.nowNanos());
    Endpoint endpoint = traffic.endpoints.get(0);
    traffic.run(SECOND, OutlierDetectorTest::healthy);
    boolean found = false;
    long before = threads.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < 100_000; i++) {
      traffic.detector.onAttemptCompleted(
          endpoint, i % 3 == 0 ? OVERLOADED : ANSWERED, 5, traffic.nowNanos());
      found |= traffic.detector.claimProbe(call, (candidate, routedCall) -> true).isPresent();
    }
    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(100_000);
    assertThat(found).isFalse();
  }

  @Test
  void exactlyOneCallProbesEndpointAfterEjectionTime() {
    traffic.run(SECOND, only(0, FAILED));
    traffic.advanceUntilProbeIsDue(0);
    assertThat(traffic.call(true)).isEqualTo(traffic.endpoints.get(0));
    for (int i = 0; i < 100; i++) {
      assertThat(traffic.call(true)).isNotEqualTo(traffic.endpoints.get(0));
    }
    traffic.detector.onAttemptCompleted(traffic.endpoints.get(0), ANSWERED, 0, traffic.nowNanos());
    assertThat(traffic.events).containsExactly("n/0 ejected", "n/0 readmitted");
    assertThat(traffic.run(Duration.ofSeconds(30), OutlierDetectorTest::healthy)[0])
        .isBetween(900, 1100);
  }

  @Test
  void nonRepeatableCallProbesOnlyIfNoRepeatableCallArrives() {
    traffic.run(SECOND, only(0, FAILED));
    traffic.advanceUntilProbeIsDue(0);
    for (int i = 0; i < 100; i++) {
      assertThat(traffic.call(false)).isNotEqualTo(traffic.endpoints.get(0));
    }
    traffic.advance(SECOND);
    assertThat(traffic.call(false)).isEqualTo(traffic.endpoints.get(0));
  }

  @Test
  void inconclusiveProbeIsRepeatedImmediatelyAndLostProbeAfterTimeout() {
    Endpoint failing = traffic.endpoints.get(0);
    traffic.run(SECOND, only(0, FAILED));
    traffic.advanceUntilProbeIsDue(0);
    assertThat(traffic.call(true)).isEqualTo(failing);
    traffic.detector.onAttemptCompleted(failing, UNKNOWN, 0, traffic.nowNanos());
    assertThat(traffic.call(true)).isEqualTo(failing);
    assertThat(traffic.call(true)).isNotEqualTo(failing);
    traffic.advance(Duration.ofSeconds(10));
    assertThat(traffic.call(true)).isEqualTo(failing);
  }

  @Test
  void replyToCallSentBeforeEjectionDoesNotReadmitEndpoint() {
    traffic.run(SECOND, only(0, FAILED));
    traffic.detector.onAttemptCompleted(
        traffic.endpoints.get(0), ANSWERED, SECOND.toNanos(), traffic.nowNanos());
    assertThat(traffic.endpoints.get(0).ejection().ejected()).isTrue();
  }

  @Test
  void panicModeUsesAllEndpointsAndEndsPromptlyOnRecovery() {
    traffic.run(SECOND, endpoint -> FAILED);
    assertThat(traffic.detector.isInPanicMode(traffic.nowNanos())).isTrue();
    int[] calls = traffic.run(Duration.ofSeconds(30), endpoint -> FAILED);
    assertThat(Arrays.stream(calls).boxed()).allSatisfy(n -> assertThat(n).isBetween(900, 1100));

    traffic.run(Duration.ofMillis(100), OutlierDetectorTest::healthy);
    assertThat(traffic.detector.isInPanicMode(traffic.nowNanos())).isFalse();
    traffic.run(SECOND, OutlierDetectorTest::healthy);
    assertThat(traffic.events).hasSize(3).endsWith("panic", "panic ended");
    assertThat(traffic.ejectedCount()).isZero();
  }

  @Test
  void endpointStillFailingAfterPanicModeIsEjected() {
    traffic.run(SECOND, endpoint -> FAILED);
    traffic.run(Duration.ofSeconds(2), only(1, FAILED));
    assertThat(traffic.events).endsWith("panic ended", "n/1 ejected");
  }

  @Test
  void onlyEndpointIsNeverEjected() {
    Traffic single = new Traffic(1, 100, ROUND_ROBIN);
    single.run(SECOND, endpoint -> FAILED);
    assertThat(single.ejectedCount()).isZero();
    assertThat(single.detector.isInPanicMode(single.nowNanos())).isTrue();
  }

  @Test
  void brokenLinkThatFailsManyCallsCountsAsOneFailure() {
    for (int i = 0; i < 1000; i++) {
      traffic.detector.onAttemptCompleted(traffic.endpoints.get(0), LOST, 0, i * 1000L);
    }
    assertThat(traffic.ejectedCount()).isZero();
  }

  @Test
  void ejectsForSustainedOverloadButNotForBriefOverload() {
    traffic.run(Duration.ofSeconds(10), OutlierDetectorTest::healthy);
    traffic.run(Duration.ofMillis(900), only(0, OVERLOADED));
    traffic.run(SECOND, OutlierDetectorTest::healthy);
    assertThat(traffic.ejectedCount()).isZero();

    traffic.run(Duration.ofSeconds(2), only(0, OVERLOADED));
    int[] calls = traffic.run(Duration.ofSeconds(60), only(0, OVERLOADED));
    assertThat(calls[0]).isLessThan(10);
    assertThat(traffic.endpoints.get(0).exclusion())
        .contains("success rate 0%", "other endpoints 100%");
  }

  @Test
  void ejectsNoEndpointWhenAllAreOverloaded() {
    int[] count = {0};
    traffic.run(Duration.ofSeconds(30), endpoint -> ++count[0] % 4 == 0 ? ANSWERED : OVERLOADED);
    traffic.run(Duration.ofSeconds(30), endpoint -> OVERLOADED);
    traffic.run(Duration.ofSeconds(3), OutlierDetectorTest::healthy);
    assertThat(traffic.events).isEmpty();
  }

  @Test
  void ejectsEndpointWithLowSuccessRate() {
    int[] count = {0};
    traffic.run(
        Duration.ofSeconds(20),
        endpoint ->
            endpoint == traffic.endpoints.get(1) && ++count[0] % 3 != 0 ? FAILED : ANSWERED);
    assertThat(traffic.events)
        .contains("n/1 ejected")
        .doesNotContain("n/0 ejected", "n/2 ejected", "panic");
    assertThat(traffic.causes).containsOnly(EjectionCause.SUCCESS_RATE);
  }

  @Test
  void detectsSmallerSuccessRateDifferenceAmongManyEndpoints() {
    Traffic many = new Traffic(10, 1000, ROUND_ROBIN);
    int[] count = {0};
    many.run(
        Duration.ofSeconds(5),
        endpoint -> endpoint == many.endpoints.get(4) && ++count[0] % 5 == 0 ? FAILED : ANSWERED);
    assertThat(many.events).containsExactly("n/4 ejected");
  }

  @Test
  void slowEndpointStaysEjectedUntilItsLatencyRecovers() {
    Endpoint slow = traffic.endpoints.get(2);
    Function<Endpoint, Duration> latency =
        endpoint -> Duration.ofMillis(endpoint == slow ? 900 : 5);
    traffic.run(Duration.ofSeconds(3), OutlierDetectorTest::healthy, latency);
    assertThat(traffic.causes).containsExactly(EjectionCause.LATENCY);
    assertThat(slow.exclusion()).matches("latency [89].. ms, other endpoints 5 ms");

    traffic.run(Duration.ofSeconds(10), OutlierDetectorTest::healthy, latency);
    assertThat(slow.ejection().ejected()).isTrue();
    traffic.run(Duration.ofSeconds(30), OutlierDetectorTest::healthy);
    assertThat(traffic.events).containsExactly("n/2 ejected", "n/2 readmitted");
  }

  @Test
  void newEndpointMayBeSlowDuringItsFirstSecondsOfTraffic() {
    Endpoint cold = traffic.endpoints.get(2);
    cold.trackRecord().readySince(1);
    Function<Endpoint, Duration> latency =
        endpoint -> Duration.ofMillis(endpoint == cold ? 200 : 5);
    // The endpoint receives no calls for a minute, like a canary with weight 0, so its JVM has
    // still not warmed up afterward.
    traffic.advance(Duration.ofMinutes(1));
    traffic.run(Duration.ofSeconds(8), OutlierDetectorTest::healthy, latency);
    assertThat(traffic.events).isEmpty();
    traffic.run(Duration.ofSeconds(5), OutlierDetectorTest::healthy, latency);
    assertThat(traffic.causes).containsExactly(EjectionCause.LATENCY);
  }

  @ParameterizedTest
  @CsvSource({"2, 1, 300", "3, 1, 300", "3, 300, 1"})
  void localAndRemoteLatenciesAreNotCompared(int nodes, int localMillis, int remoteMillis) {
    List<Endpoint> endpoints = new ArrayList<>(TestEndpoints.ready(nodes));
    endpoints.set(0, TestEndpoints.local(endpoints.get(0), null));
    Traffic replicas = new Traffic(endpoints, 100, ROUND_ROBIN);

    replicas.run(
        Duration.ofSeconds(30),
        OutlierDetectorTest::healthy,
        endpoint -> Duration.ofMillis(endpoint.info().local() ? localMillis : remoteMillis));

    assertThat(replicas.events).isEmpty();
  }

  @Test
  void distantEndpointIsNotEjected() {
    Endpoint near = traffic.endpoints.get(0);
    traffic.run(
        Duration.ofSeconds(30),
        OutlierDetectorTest::healthy,
        endpoint -> endpoint == near ? Duration.ofNanos(5000) : Duration.ofMillis(60));
    assertThat(traffic.events).isEmpty();
  }

  @Test
  void readmittedEndpointRegainsItsShareDespiteEarlierPenalty() {
    Traffic balanced = new Traffic(3, 100, BalanceSettings.DEFAULTS);
    balanced.run(SECOND, OutlierDetectorTest::healthy);
    while (balanced.ejectedCount() == 0) {
      balanced.run(Duration.ofMillis(10), only(0, FAILED));
    }
    balanced.run(Duration.ofSeconds(6), OutlierDetectorTest::healthy);
    assertThat(balanced.events).containsExactly("n/0 ejected", "n/0 readmitted");
    assertThat(balanced.run(Duration.ofSeconds(30), OutlierDetectorTest::healthy)[0])
        .isBetween(800, 1200);
  }

  @Test
  void disablingEjectionReadmitsAllEndpoints() {
    traffic.run(SECOND, only(0, FAILED));
    EjectionSettings off = new EjectionSettings(false, 5, 0.5, 10, SECOND, 0.5, SECOND, SECOND);
    EndpointSet all = new EndpointSet(2, traffic.endpoints);
    traffic.detector.update(off, all, List.of(all));
    assertThat(traffic.ejectedCount()).isZero();
    traffic.run(SECOND, only(0, FAILED));
    assertThat(traffic.ejectedCount()).isZero();
  }

  @Property(tries = 300, seed = "1")
  void neverEjectsMoreThanMaximumFraction(
      @ForAll @IntRange(min = 1, max = 9) int size,
      @ForAll @Size(min = 1, max = 12) List<@Size(9) List<AttemptResult>> phases) {
    Traffic simulation = new Traffic(size, 100, ROUND_ROBIN);
    for (List<AttemptResult> phase : phases) {
      int[] calls =
          simulation.run(Duration.ofSeconds(3), endpoint -> phase.get(endpoint.id().instance()));
      assertThat(simulation.ejectedCount())
          .isLessThanOrEqualTo(Math.max(size / 2, size > 1 ? 1 : 0));
      assertThat(Arrays.stream(calls).sum()).isEqualTo(300);
    }
    // Once the service has recovered, all endpoints must be readmitted within the maximum ejection
    // time, regardless of earlier failures.
    simulation.run(EjectionSettings.DEFAULTS.maxTime().plus(SECOND), OutlierDetectorTest::healthy);
    assertThat(simulation.ejectedCount()).isZero();
    assertThat(simulation.detector.isInPanicMode(simulation.nowNanos())).isFalse();
  }

  private static AttemptResult healthy(Endpoint endpoint) {
    return ANSWERED;
  }

  private static Function<Endpoint, AttemptResult> only(int number, AttemptResult result) {
    return endpoint -> endpoint.id().instance() == number ? result : ANSWERED;
  }

  @Test
  void requestsThatFailEverywhereEjectNoEndpoint() {
    traffic.run(SECOND, OutlierDetectorTest::healthy);

    for (int round = 0; round < 1000; round++) {
      traffic.advance(Duration.ofMillis(20));
      for (Endpoint endpoint : traffic.endpoints) {
        traffic.detector.onAttemptCompleted(
            endpoint, round % 10 == 0 ? ANSWERED : FAILED, 5, traffic.nowNanos());
      }
    }

    assertThat(traffic.events).isEmpty();
  }

  @Test
  void overloadOfAllEndpointsEjectsNone() {
    for (int round = 0; round < 5000; round++) {
      traffic.advance(Duration.ofMillis(2));
      for (int i = 0; i < 3; i++) {
        boolean answered = round % (i == 0 ? 10 : 2) == 0;
        traffic.detector.onAttemptCompleted(
            traffic.endpoints.get(i), answered ? ANSWERED : OVERLOADED, 5, traffic.nowNanos());
      }
    }

    assertThat(traffic.events).isEmpty();
  }
}
