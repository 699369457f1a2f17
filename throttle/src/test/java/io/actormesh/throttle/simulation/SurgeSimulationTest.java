package io.actormesh.throttle.simulation;

import static io.actormesh.throttle.simulation.QueueLocation.CAPACITY;
import static io.actormesh.throttle.simulation.QueueLocation.SERVICE_TIME;
import static io.actormesh.throttle.simulation.Simulation.MILLI;
import static io.actormesh.throttle.simulation.Simulation.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.OptimizingJvm;
import io.actormesh.test.Tier;
import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.simulation.RetryStorm.Protection;
import io.actormesh.throttle.simulation.Simulation.Result;
import java.util.List;
import java.util.Random;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how an instance's queue and default limit tell a surge from harmless changes. */
@Tag("full")
@OptimizingJvm
class SurgeSimulationTest {

  private static final int SEEDS = Tier.seeds(5);

  /** The service times of a dependency that has become slower but has no contention. */
  enum Slowdown {
    CONSTANT,
    EXPONENTIAL,
    LOG_NORMAL,
    UNIFORM,
    BIMODAL;

    long serviceTime(Random random) {
      return switch (this) {
        case CONSTANT -> 150 * MILLI;
        case EXPONENTIAL -> (long) (100 * MILLI * random.nextExponential());
        case LOG_NORMAL -> (long) (120 * MILLI * Math.exp(0.6 * random.nextGaussian()));
        case UNIFORM -> random.nextLong(20 * MILLI, 450 * MILLI);
        case BIMODAL -> random.nextBoolean() ? 20 * MILLI : 480 * MILLI;
      };
    }
  }

  private static Simulation atHalfLoad(Simulation simulation) {
    simulation.run(10 * SECOND, t -> CAPACITY / 2);
    return simulation;
  }

  private static Simulation withoutContention(long seed) {
    Server server = new InstanceServer(InstanceServer.DEFAULT_MAX_RUNNING, Server.pool(1_000_000));
    return QueueLocation.simulation(server, QueueLocation.noLimit(), seed);
  }

  @ParameterizedTest
  @CsvSource({"1.3, 55", "5, 50"})
  void tailLatencyStaysLowInFirstMinuteIfInstanceQueues(double load, double maxP99) {
    Simulation simulation = atHalfLoad(QueueLocation.INSTANCE.behindInstance(1));
    Result result = simulation.run(60 * SECOND, t -> CAPACITY * load);
    assertThat(result.goodput() / CAPACITY).isGreaterThan(0.97);
    assertThat(result.p99()).isLessThan(maxP99);
  }

  @ParameterizedTest
  @CsvSource({"POOL, 1.3", "POOL, 5", "SHARED_CPU, 1.3", "SHARED_CPU, 5"})
  void tailLatencyIsLowInSecondMinuteIfDependencyQueues(QueueLocation location, double load) {
    Simulation simulation = atHalfLoad(location.behindInstance(1));
    simulation.run(60 * SECOND, t -> CAPACITY * load);
    Result result = simulation.run(60 * SECOND, t -> CAPACITY * load);
    assertThat(result.goodput() / CAPACITY).isGreaterThan(0.97);
    assertThat(result.p99()).isLessThan(150);
  }

  @ParameterizedTest
  @CsvSource({"10, 50", "4, 100", "3, 200", "2, 250", "1.3, 250"})
  void admitsShortBurst(double load, int millis) {
    for (QueueLocation location : QueueLocation.values()) {
      for (int seed = 1; seed <= SEEDS; seed++) {
        for (double base : new double[] {0.1, 0.5}) {
          Simulation simulation = location.behindInstance(seed);
          simulation.run(5 * SECOND, t -> CAPACITY * base);
          Result result =
              simulation.run(2 * SECOND, t -> CAPACITY * (t < millis * MILLI ? load : base));
          assertThat(result.rejected()).as("%s, seed %d, base %s", location, seed, base).isZero();
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"5, 100", "3, 150", "2, 400", "1.5, 600", "1.3, 800", "1.1, 2000"})
  void admitsLongBurstThatQueuesDownstream(double load, int millis) {
    for (QueueLocation location : List.of(QueueLocation.POOL, QueueLocation.SHARED_CPU)) {
      for (int seed = 1; seed <= SEEDS; seed++) {
        Simulation simulation = location.behindInstance(seed);
        simulation.run(4 * SECOND, t -> CAPACITY / 2);
        Result result =
            simulation.run(5 * SECOND, t -> CAPACITY * (t < millis * MILLI ? load : 0.5));
        assertThat(result.rejected()).as("%s, seed %d", location, seed).isZero();
      }
    }
  }

  @Test
  void admitsStepToAlmostFullLoadOnSharedProcessors() {
    for (int seed = 1; seed <= Tier.seeds(40); seed++) {
      Simulation simulation = atHalfLoad(QueueLocation.SHARED_CPU.behindInstance(seed));
      Result result = simulation.run(20 * SECOND, t -> CAPACITY * 0.95);
      assertThat(result.rejected()).as("seed %d", seed).isZero();
    }
  }

  @ParameterizedTest
  @EnumSource(QueueLocation.class)
  void admitsRiseInLoadBelowCapacity(QueueLocation location) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      Simulation simulation = atHalfLoad(location.behindInstance(seed));
      assertThat(simulation.run(20 * SECOND, t -> CAPACITY * 0.9).rejected()).isZero();
    }
  }

  @ParameterizedTest
  @EnumSource(Slowdown.class)
  void slowerDependencyIsNotOverloadEvenIfLoadRises(Slowdown slowdown) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      for (double load : new double[] {0.5, 1, 2}) {
        Simulation simulation = atHalfLoad(withoutContention(seed));
        simulation.serviceTime = slowdown::serviceTime;
        Result result = simulation.run(3 * SECOND, t -> CAPACITY * load);
        assertThat(result.rejected()).as("seed %d, load %s", seed, load).isZero();
      }
    }
  }

  /** Verifies a slowdown that gets worse for 2 seconds, which looks like a growing queue. */
  @ParameterizedTest
  @CsvSource({"1", "2", "3"})
  void graduallySlowerDependencyIsNotOverload(long seed) {
    Simulation simulation = atHalfLoad(withoutContention(seed));
    for (int step = 1; step <= 40; step++) {
      long serviceTime = step * SERVICE_TIME;
      simulation.serviceTime = random -> serviceTime;
      assertThat(simulation.run(50 * MILLI, t -> CAPACITY / 2).rejected()).isZero();
    }
  }

  /** Ramps the service time up from its usual value and returns the number of rejections. */
  private static long slowDown(Simulation simulation, double load, int toMillis, int rampMillis) {
    double rejected = 0;
    for (int elapsed = 50; elapsed <= rampMillis; elapsed += 50) {
      long serviceTime = SERVICE_TIME + (toMillis * MILLI - SERVICE_TIME) * elapsed / rampMillis;
      simulation.serviceTime = random -> serviceTime;
      rejected += simulation.run(50 * MILLI, t -> CAPACITY * load).rejected() * 0.05;
    }
    return Math.round(rejected);
  }

  @ParameterizedTest
  @CsvSource({"0.75, 500", "0.75, 2000", "1, 500", "1, 2000", "1, 5000"})
  void graduallySlowerDependencyIsNotOverloadEvenIfLoadRises(double load, int rampMillis) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      Simulation simulation = atHalfLoad(withoutContention(seed));
      assertThat(slowDown(simulation, load, 400, rampMillis)).isZero();
      assertThat(simulation.run(20 * SECOND, t -> CAPACITY * load).rejected()).isZero();
    }
  }

  /** Verifies a slowdown beyond half of the timeout, which activates the limit at first. */
  @ParameterizedTest
  @CsvSource({"0.25, 800, 2000", "0.5, 600, 50", "0.5, 600, 2000", "0.5, 800, 5000"})
  void limitIsRemovedIfLatencyDoesNotFallWithConcurrency(double load, int millis, int rampMillis) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      Simulation simulation = atHalfLoad(withoutContention(seed));
      var unused = slowDown(simulation, load, millis, rampMillis);
      simulation.run(15 * SECOND, t -> CAPACITY * load);
      assertThat(simulation.run(20 * SECOND, t -> CAPACITY * load).rejected()).isZero();
    }
  }

  @Test
  void limitStaysIfSlowerDependencyHasSmallPool() {
    Simulation simulation = atHalfLoad(QueueLocation.POOL.behindInstance(1));
    var unused = slowDown(simulation, 1, 800, 2000);
    simulation.run(20 * SECOND, t -> CAPACITY);
    double capacity = QueueLocation.WORKERS / 0.8;
    assertThat(simulation.run(40 * SECOND, t -> CAPACITY).goodput() / capacity).isGreaterThan(0.6);
  }

  /** Simulates a pause, after which all pending requests complete simultaneously. */
  @ParameterizedTest
  @CsvSource({"200, 0.5", "800, 0.5", "400, 1.5"})
  void pauseIsNotOverload(int millis, double load) {
    Simulation simulation = atHalfLoad(withoutContention(1));
    ToLongFunction<Random> usual = simulation.serviceTime;
    for (int left = millis; left > -1000; left -= 10) {
      long pause = Math.max(0, left) * MILLI;
      simulation.serviceTime = random -> pause + usual.applyAsLong(random);
      assertThat(simulation.run(10 * MILLI, t -> CAPACITY * load).rejected()).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"1", "2", "3"})
  void coldJvmUnderRisingLoadIsNotOverload(long seed) {
    Simulation simulation = withoutContention(seed);
    ToLongFunction<Random> warm = simulation.serviceTime;
    for (int step = 1; step <= 20; step++) {
      int slowdown = 20 / step;
      double rate = CAPACITY * step / 10;
      simulation.serviceTime = random -> slowdown * warm.applyAsLong(random);
      assertThat(simulation.run(SECOND / 2, t -> rate).rejected()).isZero();
    }
  }

  @ParameterizedTest
  @EnumSource(QueueLocation.class)
  void limitIsRemovedAfterSurge(QueueLocation location) {
    Simulation simulation = atHalfLoad(location.behindInstance(1));
    assertThat(simulation.run(5 * SECOND, t -> CAPACITY * 2).rejected()).isPositive();
    simulation.run(5 * SECOND, t -> CAPACITY * 0.8);
    assertThat(simulation.run(5 * SECOND, t -> CAPACITY * 0.8).rejected()).isZero();
  }

  @ParameterizedTest
  @EnumSource(QueueLocation.class)
  void retryStormEndsWithItsTriggerOnlyWithProtection(QueueLocation location) {
    assertThat(RetryStorm.run(location, Protection.ALL, 1).recoverySeconds()).isLessThan(3);
    assertThat(RetryStorm.run(location, Protection.NONE, 1).recoverySeconds()).isInfinite();
  }

  private static Simulation withLongTimeout(Server dependency, long seed) {
    Server server = new InstanceServer(InstanceServer.DEFAULT_MAX_RUNNING, dependency);
    return atHalfLoad(
        new Simulation(
            server,
            new ConcurrencyLimiter("limit", QueueLocation.noLimit()),
            SERVICE_TIME,
            15 * SECOND,
            seed));
  }

  @ParameterizedTest
  @ValueSource(doubles = {1.3, 2, 5})
  void downstreamQueueIsLimitedLongBeforeTheTimeout(double load) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      Result result =
          withLongTimeout(Server.pool(QueueLocation.WORKERS), seed)
              .run(60 * SECOND, t -> CAPACITY * load);

      assertThat(result.goodput() / CAPACITY).isGreaterThan(0.97);
      assertThat(result.p99()).isLessThan(2000);
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CONSTANT")
  void thousandsOfWaitingRequestsAreNotOverload(Slowdown slowdown) {
    for (int seed = 1; seed <= 20; seed++) {
      for (double load : new double[] {0.1, 0.5, 1}) {
        Simulation simulation = withLongTimeout(Server.pool(1_000_000), seed);
        simulation.serviceTime = random -> Math.min(14 * SECOND, 30 * slowdown.serviceTime(random));

        assertThat(simulation.run(30 * SECOND, t -> CAPACITY * load).rejected())
            .as("seed %d, load %s", seed, load)
            .isZero();
      }
    }
  }

  @Test
  void thousandsOfEquallySlowRequestsAreNotOverload() {
    thousandsOfWaitingRequestsAreNotOverload(Slowdown.CONSTANT);
  }

  @ParameterizedTest
  @ValueSource(doubles = {5, 10})
  void surgeWithoutCompletionsIsLimited(double load) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      Simulation simulation = atHalfLoad(QueueLocation.SHARED_CPU.behindInstance(seed));

      assertThat(simulation.run(60 * SECOND, t -> CAPACITY * load).goodput() / CAPACITY)
          .isGreaterThan(0.95);
    }
  }
}
