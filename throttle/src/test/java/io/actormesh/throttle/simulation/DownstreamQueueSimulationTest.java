package io.actormesh.throttle.simulation;

import static io.actormesh.throttle.simulation.Simulation.MILLI;
import static io.actormesh.throttle.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.OptimizingJvm;
import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.adaptive.AdaptiveLimit;
import io.actormesh.throttle.adaptive.LimitAlgorithm;
import io.actormesh.throttle.adaptive.SwitchableLimitRule;
import io.actormesh.throttle.simulation.Simulation.Result;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the default limit algorithm on a server whose requests queue downstream, where the server
 * cannot measure the queue delay.
 */
@Tag("extended")
@OptimizingJvm
class DownstreamQueueSimulationTest {

  /**
   * The default maximum number of calls that a node processes concurrently, excluding queued calls.
   */
  private static final int MAX_CONCURRENT = 512;

  private static final int MAX_LIMIT = MAX_CONCURRENT + 1024;

  private static final int WORKERS = 20;
  private static final long SERVICE_TIME = 10 * MILLI;
  private static final double CAPACITY = WORKERS * 1e9 / SERVICE_TIME;

  /** Service time distributions for a server without contention. */
  enum Distribution {
    EVEN,
    EXPONENTIAL,
    FEW_QUICK,
    FEW_SLOW,
    FEW_VERY_SLOW;

    long serviceTime(Random random) {
      return switch (this) {
        case EVEN -> 20 * MILLI;
        case EXPONENTIAL -> (long) (-40 * MILLI * Math.log(1 - random.nextDouble()));
        case FEW_QUICK -> random.nextInt(50) == 0 ? MILLI : 100 * MILLI;
        case FEW_SLOW -> random.nextInt(20) == 0 ? SECOND : MILLI;
        case FEW_VERY_SLOW -> random.nextInt(200) == 0 ? 5 * SECOND : 20 * MILLI;
      };
    }
  }

  private static Simulation newSimulation(Server server) {
    return new Simulation(
        server,
        new ConcurrencyLimiter(
            "limit",
            new AdaptiveLimit(
                new SwitchableLimitRule(() -> LimitAlgorithm.ADAPTIVE), 1, MAX_LIMIT, MAX_LIMIT)),
        SERVICE_TIME,
        SECOND,
        7);
  }

  private static Server serverWithDownstream(boolean pool) {
    return Server.forwarding(MAX_CONCURRENT, pool ? Server.pool(WORKERS) : Server.sharing(WORKERS));
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({"true, 2", "true, 5", "true, 10", "false, 1.2", "false, 2", "false, 5", "false, 10"})
  void goodputStaysAtCapacityUnderAnyOverload(boolean pool, double load) {
    Simulation simulation = newSimulation(serverWithDownstream(pool));
    simulation.run(10 * SECOND, t -> CAPACITY / 2);
    simulation.run(2 * SECOND, t -> CAPACITY * load);
    Result result = simulation.run(30 * SECOND, t -> CAPACITY * load);
    assertThat(result.goodput() / CAPACITY).isGreaterThan(0.95);
  }

  @Test
  void goodputOfAPoolStaysAtCapacityUnderSlightOverload() {
    goodputStaysAtCapacityUnderAnyOverload(true, 1.2);
  }

  @Tag("full")
  @Test
  void doesNotDriftDuringHourOfOverload() {
    Simulation simulation = newSimulation(serverWithDownstream(true));
    simulation.run(10 * SECOND, t -> CAPACITY / 2);
    simulation.run(3600 * SECOND, t -> CAPACITY * 1.3);
    Result late = simulation.run(60 * SECOND, t -> CAPACITY * 1.3);
    assertThat(late.goodput() / CAPACITY).isGreaterThan(0.95);
    assertThat(late.p99()).isLessThan(200);
  }

  @Tag("full")
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "EVEN")
  void neverRejectsSlowWorkWithoutContention(Distribution distribution) {
    for (double rate : new double[] {5, 50, 500}) {
      Simulation simulation = newSimulation(Server.sharing(1_000_000));
      simulation.serviceTime = distribution::serviceTime;
      Result even = simulation.run(600 * SECOND, t -> rate);
      Result bursts = simulation.run(600 * SECOND, t -> t / SECOND % 10 == 0 ? rate * 5 : rate);
      assertThat(even.rejected() + bursts.rejected()).as("at %s/s", rate).isZero();
    }
  }

  @Test
  void neverRejectsEvenlySlowWorkWithoutContention() {
    neverRejectsSlowWorkWithoutContention(Distribution.EVEN);
  }

  /**
   * Verifies that the limit does not starve a server that has become permanently slower than its
   * learned baseline latency.
   */
  @Tag("full")
  @ParameterizedTest
  @ValueSource(booleans = false)
  void serverStaysFullyUtilizedAfterSlowdown(boolean pool) {
    Simulation simulation = newSimulation(serverWithDownstream(pool));
    simulation.run(10 * SECOND, t -> CAPACITY / 2);
    simulation.run(10 * SECOND, t -> CAPACITY * 2);
    simulation.serviceTime = r -> 4 * SERVICE_TIME;
    simulation.run(10 * SECOND, t -> CAPACITY * 2);
    Result slower = simulation.run(20 * SECOND, t -> CAPACITY * 2);
    assertThat(slower.goodput() / (CAPACITY / 4)).isGreaterThan(0.9);
  }

  @Test
  void poolStaysFullyUtilizedAfterSlowdown() {
    serverStaysFullyUtilizedAfterSlowdown(true);
  }
}
