package io.actormesh.runtime.events.delivery;

import static io.actormesh.runtime.events.delivery.SimulatedMesh.BLOCK;
import static io.actormesh.runtime.events.delivery.SimulatedMesh.CONSUMER;
import static io.actormesh.runtime.events.delivery.SimulatedMesh.FAIL;
import static io.actormesh.runtime.events.delivery.SimulatedMesh.HANG;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.LaneSettings;
import io.actormesh.runtime.events.delivery.SimulatedMesh.Start;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.throttle.Rate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the turns and the limits of lanes on two nodes, in virtual time. */
@Tag("extended")
class LaneSchedulingTest {
  private static final ConsumerSettings PLAIN = ConsumerSettings.builtIn("post", "hooks", false);
  private static final ConsumerSettings LANES = lanes(":", LaneLimits.concurrency(8));

  private SimulatedMesh mesh = mesh(LANES);
  private int jobs;

  private static ConsumerSettings lanes(String separator, LaneLimits limits) {
    return PLAIN.withLanes(LaneSettings.byKeyPrefix(separator, Object.class, limits));
  }

  private static SimulatedMesh mesh(ConsumerSettings settings) {
    return new SimulatedMesh(1, settings, DeliveryLimits.DEFAULT, 100);
  }

  private void store(String lane, int count) {
    IntStream.range(0, count).forEach(i -> mesh.store(lane + ":" + ++jobs));
  }

  private void commit(String lane, int count) {
    IntStream.range(0, count).forEach(i -> mesh.commit(lane + ":" + ++jobs));
  }

  private long latency(String lane) {
    String key = lane + ":" + ++jobs;
    mesh.commit(key);
    return mesh.runUntil(() -> mesh.handled(key) == 1, 5000);
  }

  /** Sends jobs to idle lanes on both nodes for the given time. */
  private void assertQuietLanesAreServed(int seconds) {
    for (int i = 0; i < seconds * 4; i++) {
      assertThat(latency("quiet" + i % 5)).as("at %d ms", mesh.now()).isLessThan(25);
      mesh.runFor(250);
    }
  }

  private long startsSince(long time, String prefix) {
    return mesh.starts.entrySet().stream()
        .filter(lane -> lane.getKey().startsWith(prefix))
        .flatMap(lane -> lane.getValue().stream())
        .filter(start -> start.time() >= time)
        .count();
  }

  private void runUntilNothingIsPending(long maxMillis) {
    mesh.runUntil(() -> mesh.database.pending.pendingKeyCount() == 0, maxMillis);
  }

  private void limit(String lane, LaneLimits limits) {
    mesh.database.setLimits(CONSUMER, lane, Optional.of(limits), current -> true);
    mesh.nudge(List.of(lane), List.of());
  }

  @Test
  void floodedHangingFailingAndPausedLanesDoNotDelayQuietOnes() {
    mesh.duration =
        task ->
            switch (SimulatedMesh.laneOf(task.key())) {
              case "flooded" -> 200;
              case "hanging" -> HANG;
              case "failing" -> FAIL;
              default -> 1;
            };
    mesh.database.setPaused(CONSUMER, "paused", true);
    store("flooded", 20_000);
    List.of("hanging", "failing", "paused").forEach(lane -> commit(lane, 1000));
    mesh.runFor(10);
    assertQuietLanesAreServed(35);
    mesh.crash(0, LANES);
    mesh.crash(1, LANES);
    assertQuietLanesAreServed(5);

    assertThat(mesh.maxRunning).containsEntry("flooded", 8).containsEntry("hanging", 8);
    assertThat(mesh.starts("flooded")).hasSizeGreaterThan(35 * 38);
    assertThat(mesh.starts("paused")).isEmpty();
    assertThat(mesh.lanesInMemory()).isLessThanOrEqualTo(3);
  }

  @Test
  void thousandsOfHangingLanesLeaveRoomForQuietAndBusyLanes() {
    mesh.duration =
        task -> task.key().startsWith("hanging") ? BLOCK : task.key().startsWith("busy") ? 100 : 1;
    store("busy", 10_000);
    mesh.runFor(1000);
    for (int lane = 0; lane < 5000; lane++) {
      commit("hanging" + lane, 3);
      mesh.runFor(lane % 2);
    }
    mesh.runFor(2000);
    long start = mesh.now();
    assertQuietLanesAreServed(90);

    assertThat(startsSince(start, "busy")).isGreaterThan(90 * 70);
    assertThat(startsSince(start, "hanging")).isBetween(1000L, 2 * 2 * 1504L);
  }

  @Test
  void quietLaneDoesNotWaitForABacklogOf100000Lanes() {
    IntStream.range(0, 100_000).forEach(lane -> store("tenant" + lane, 1));
    assertQuietLanesAreServed(2);
    runUntilNothingIsPending(60_000);
    mesh.runFor(100);

    assertThat(startsSince(0, "tenant")).isEqualTo(100_000);
    assertThat(mesh.lanesInMemory()).isZero();
  }

  @Test
  void lanesThatDoNotFitIntoMemoryStillTakeTurns() {
    mesh =
        new SimulatedMesh(
            1,
            lanes(":", LaneLimits.concurrency(1).withRate(Rate.perSecond(1))),
            new DeliveryLimits(32, 1000, 1 << 20, 16),
            100);
    IntStream.range(0, 3000).forEach(lane -> store("tenant" + lane, 20));
    mesh.runFor(10_000);

    assertThat(mesh.lanesInMemory()).isLessThanOrEqualTo(2 * 2 * 512);
    assertThat(mesh.starts).hasSize(3000);
  }

  @Test
  void busyLanesGetEqualTurns() {
    mesh.duration = task -> 20;
    IntStream.range(0, 40).forEach(lane -> store("tenant" + lane, 1000));
    mesh.runFor(3000);

    var counts = mesh.starts.values().stream().mapToInt(List::size).summaryStatistics();
    assertThat(counts.getMin()).isGreaterThan(counts.getMax() / 2);
  }

  @Test
  void rateOf200PerSecondIsReachedSmoothly() {
    limit("api", LaneLimits.concurrency(8).withRate(Rate.perSecond(200).withBurst(1)));
    commit("api", 1000);
    runUntilNothingIsPending(5100);

    List<Start> starts = mesh.starts("api");
    assertThat(
            IntStream.range(1, 1000)
                .mapToLong(i -> starts.get(i).time() - starts.get(i - 1).time()))
        .allMatch(gap -> gap >= 4 && gap <= 6);
  }

  @Test
  void eventsOfOneKeyFollowEachOtherWithoutATick() {
    IntStream.range(0, 200).forEach(i -> mesh.commit("api:key"));
    assertThat(mesh.runUntil(() -> mesh.handled("api:key") == 200, 5000)).isLessThan(200 * 6);
  }

  @Test
  void changedLimitsAndPausesApplyImmediately() {
    mesh.duration = task -> 1000;
    commit("api", 1000);
    mesh.runFor(100);
    limit("api", LaneLimits.concurrency(200));
    mesh.runFor(400);
    assertThat(mesh.starts("api")).hasSize(200);

    limit("api", LaneLimits.concurrency(1));
    mesh.runFor(2500);
    assertThat(mesh.starts("api")).hasSize(202);

    mesh.database.setPaused(CONSUMER, "api", true);
    mesh.runFor(10_000);
    assertThat(mesh.starts("api")).hasSize(202);
    assertThat(mesh.lanesInMemory()).isZero();

    mesh.database.setPaused(CONSUMER, "api", false);
    mesh.nudge(List.of("api"), List.of());
    mesh.runUntil(() -> mesh.starts("api").size() == 203, 10);
  }

  @Test
  void blockedThreadKeepsItsSlot() {
    mesh.duration = task -> BLOCK;
    commit("api", 100);
    mesh.runFor(59_000);
    assertThat(mesh.starts("api")).hasSize(8);
    mesh.runFor(2000);
    assertThat(mesh.starts("api")).hasSize(16);
  }

  @Test
  void outageCausesFewAttemptsAndDelaysNeitherNewJobsNorOtherLanes() {
    store("dead", 2000);
    IntStream.range(0, 500).forEach(lane -> store("dead" + lane, 2));
    int dead = jobs;
    mesh.duration = task -> Integer.parseInt(task.key().split(":", -1)[1]) <= dead ? FAIL : 1;
    mesh.runFor(30_000);
    long start = mesh.now();
    mesh.runFor(60_000);
    assertThat(startsSince(start, "dead")).isBetween(60L, 2 * 4 * 61L);
    assertThat(latency("dead")).isLessThan(25);

    mesh.duration = task -> task.key().startsWith("dead") || task.attempt() < 4 ? FAIL : 1;
    assertThat(latency("flaky")).isLessThan(750);

    mesh.duration = task -> 1;
    runUntilNothingIsPending(65_000);
  }

  @Test
  void largeEventsOfAHangingLaneLeaveMemoryForOthers() {
    mesh =
        new SimulatedMesh(
            1,
            lanes(":", LaneLimits.concurrency(64)),
            new DeliveryLimits(8192, 16_384, 8 << 20, 1024),
            1 << 20);
    mesh.duration = task -> task.key().startsWith("hanging") ? HANG : 1;
    store("hanging", 100);
    mesh.runFor(500);
    long requests = mesh.database.requests;
    assertQuietLanesAreServed(5);

    assertThat(mesh.starts("hanging")).hasSize(8);
    assertThat(mesh.database.requests - requests).isLessThan(100);
  }

  @Test
  void laterEventEndsASupersededOneWithoutATurn() {
    mesh =
        mesh(
            PLAIN
                .withSupersedableEvents()
                .withLanes(
                    new LaneSettings(
                        (key, event) -> event.equals(1L) ? "api" : null,
                        Optional.of(LaneLimits.concurrency(1)))));
    mesh.database.setPaused(CONSUMER, "api", true);
    for (String key : List.of("api:signaled", "api:canceled", "api:unreported", "api:last")) {
      mesh.commit(key);
      mesh.runFor(20);
    }
    mesh.canceled = key -> key.equals("api:canceled") || key.equals("api:unreported");
    mesh.commit("api:signaled");
    mesh.commit("api:canceled");
    mesh.database.pending.append("api:unreported", 1);
    mesh.runUntil(() -> mesh.handled("api:canceled") == 2, 25);
    mesh.runUntil(() -> mesh.handled("api:unreported") == 2, 2500);
    assertThat(mesh.starts("api")).isEmpty();

    mesh.database.setPaused(CONSUMER, "api", false);
    runUntilNothingIsPending(2500);
    assertThat(mesh.starts("api"))
        .filteredOn(start -> start.task().inLane() != null)
        .extracting(start -> start.task().key())
        .containsExactly("api:signaled", "api:last");
  }

  @Test
  void onlyAnExpiredClaimHidesAnAttempt() {
    mesh = mesh(lanes(":", LaneLimits.concurrency(1)));
    mesh.duration = task -> 1000;
    store("api", 2);
    mesh.runFor(500);
    mesh.crash(0, lanes(":", LaneLimits.concurrency(1)));
    mesh.crash(1, lanes(":", LaneLimits.concurrency(1)));
    runUntilNothingIsPending(40_000);

    assertThat(mesh.starts("api"))
        .extracting(start -> start.task().tenure())
        .containsExactly(RetryState.LANE_TENURE, RetryState.NO_TENURE, RetryState.LANE_TENURE);
  }

  @Test
  void eventThatIsCommittedDuringAnAttemptIsNotReadAgain() {
    Arrays.fill(mesh.owners, 0);
    mesh.duration = task -> 10;
    mesh.runFor(500);
    mesh.commit("api:1");
    mesh.runUntil(() -> mesh.starts("api").size() == 1, 20);
    mesh.commit("api:1");
    runUntilNothingIsPending(100);

    assertThat(mesh.handled("api:1")).isEqualTo(2);
    assertThat(mesh.reads).isZero();
  }

  @Test
  void newEventsOfAFullLaneCauseFewClaims() {
    mesh.duration = task -> 5000;
    commit("api", 8);
    mesh.runFor(100);
    long before = mesh.database.requests;
    for (int i = 0; i < 200; i++) {
      commit("api", 1);
      mesh.runFor(5);
    }

    assertThat(mesh.database.requests - before).isLessThanOrEqualTo(21);
  }

  @Test
  void eventBehindASlowAttemptLeavesMemory() {
    Arrays.fill(mesh.owners, 0);
    mesh.duration = task -> 1000;
    mesh.commit("api:1");
    mesh.runFor(100);
    mesh.commit("api:1");
    mesh.runFor(100);

    assertThat(mesh.nodes[0].scheduler.keysInMemory()).isZero();
    runUntilNothingIsPending(2000);
  }

  @Test
  void invalidLaneParksOnlyItsKey() {
    mesh.commit(":no-lane");
    assertThat(latency("api")).isLessThan(25);
    mesh.runFor(100);

    assertThat(mesh.database.pending.stream(":no-lane").failure).isNotNull();
    assertThat(mesh.handled(":no-lane")).isZero();
  }

  @Test
  void limitsAndOrderHoldThroughCrashesMovesAndLostNudges() {
    for (int seed = 0; seed < 5; seed++) {
      ConsumerSettings settings =
          lanes(":", LaneLimits.concurrency(3).withRate(Rate.perSecond(20).withBurst(1)));
      runWithFaults(seed, List.of(settings));

      assertThat(mesh.maxRunning.values()).allMatch(running -> running <= 3);
      for (List<Start> starts : mesh.starts.values()) {
        assertThat(
                IntStream.range(1, starts.size())
                    .mapToLong(i -> starts.get(i).time() - starts.get(i - 1).time()))
            .allMatch(gap -> gap >= 49);
      }
    }
  }

  @Test
  void releasesThatAddChangeAndRemoveLanesLoseAndSkipNothing() {
    for (int seed = 0; seed < 5; seed++) {
      runWithFaults(seed, List.of(PLAIN, LANES, lanes("/", LaneLimits.concurrency(1))));
    }
  }

  private void runWithFaults(int seed, List<ConsumerSettings> releases) {
    mesh = new SimulatedMesh(seed, releases.get(0), new DeliveryLimits(64, 1000, 1 << 20, 16), 100);
    var random = mesh.random;
    mesh.duration = task -> random.nextInt(10) == 0 ? FAIL : random.nextInt(300);
    mesh.lostNudges = 0.3;
    mesh.databaseFailures = 0.002;
    for (int step = 0; step < 1500; step++) {
      mesh.commit("lane" + random.nextInt(5) + ":" + random.nextInt(3) + "/" + random.nextInt(10));
      if (random.nextInt(50) == 0) {
        mesh.owners[random.nextInt(mesh.owners.length)] = random.nextInt(2);
      }
      if (random.nextInt(200) == 0) {
        mesh.crash(random.nextInt(2), releases.get(random.nextInt(releases.size())));
      }
      mesh.runFor(random.nextInt(100));
    }
    runUntilNothingIsPending(600_000);
  }
}
