package io.actormesh.runtime.events.delivery;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.delivery.SimulatedNode.Outcome;
import io.actormesh.test.Tier;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the scheduler in virtual time. {@link SimulatedNode} checks the invariants. */
class DeliverySchedulerTest {
  private static final ConsumerSettings SETTINGS = ConsumerSettings.builtIn("test", "blog", false);
  private static final DeliveryLimits TINY = new DeliveryLimits(16, 24, 8000, 8);
  private static final long HOUR = 3_600_000;

  private static SimulatedNode node(ConsumerSettings settings) {
    SimulatedNode node = new SimulatedNode(1, settings, DeliveryLimits.DEFAULT, 100);
    node.runFor(1000);
    return node;
  }

  private static void catchUp(SimulatedNode node) {
    node.runUntil(() -> node.database.pendingKeyCount() == 0 && node.scheduler.isIdle(), HOUR);
    assertThat(node.scheduler.stats().bufferedBytes()).isZero();
  }

  @Test
  void commitIsDeliveredImmediatelyWithoutAQuery() {
    SimulatedNode node = node(SETTINGS);
    for (int i = 1; i <= 3; i++) {
      node.commit("ann", 1, true);
      assertThat(node.attempts).isEqualTo(i);
      node.runFor(200);
    }
    assertThat(node.database.cost).isZero();
  }

  @Test
  void unreportedCommitIsFoundByTheSweepOrByTheNextCommit() {
    SimulatedNode node = node(SETTINGS);
    node.commit("swept", 2, false);
    node.commit("followed", 2, false);
    node.commit("followed", 1, true);

    node.runUntil(() -> node.handled("followed") == 3, 100);
    node.runUntil(() -> node.handled("swept") == 2, PartitionScans.SWEEP_INTERVAL + 100);
  }

  @Test
  void commitThatIsReportedAfterTheSweepHasDeliveredItIsNotRepeated() {
    SimulatedNode node = node(SETTINGS);
    node.commit("ann", 1, false);
    node.runUntil(() -> node.handled("ann") == 1 && node.scheduler.isQuiet(), HOUR);

    node.scheduler.onCommitted(node.database.range("ann", 1, 1), true);
    node.runFor(1000);

    assertThat(node.attempts).isOne();
  }

  @Test
  void schedulerIsQuietOnlyWithoutUnacknowledgedEventsAndUnscannedPartitions() {
    SimulatedNode node = node(SETTINGS);
    assertThat(node.scheduler.isQuiet()).isTrue();

    node.commit("ann", 1, true);
    assertThat(node.scheduler.isQuiet()).isFalse();
    node.runUntil(node.scheduler::isQuiet, 200);
    assertThat(node.database.pendingKeyCount()).isZero();

    node.held.clear();
    node.runFor(100);
    node.commit("ann", 1, false);
    node.scheduler.setNothingPending(true);
    node.held.set(0, SimulatedNode.SOURCE.partitions());
    node.runFor(100);
    assertThat(node.scheduler.isQuiet()).isFalse();
    node.runUntil(node.scheduler::isQuiet, 500);
    assertThat(node.handled("ann")).isEqualTo(2);
  }

  @Test
  void lostPartitionIsNotDeliveredUntilItIsRegained() {
    SimulatedNode node = node(SETTINGS);
    node.commit("ann", 100, true);
    node.held.clear();
    node.runFor(10_000);

    assertThat(node.handled("ann")).isOne();
    assertThat(node.scheduler.isIdle()).isTrue();

    node.held.set(0, SimulatedNode.SOURCE.partitions());
    catchUp(node);
    assertThat(node.duplicates).isZero();
  }

  @Test
  void failedBatchParksTheKeyAtTheFailingEventWithGrowingBackoff() {
    SimulatedNode node = node(SETTINGS.withMaxBatch(10));
    node.handler = event -> event.sequenceNumber() == 7 ? Outcome.FAIL : Outcome.SUCCEED;
    node.commit("ann", 10, true);
    node.runFor(600_000);

    var failure = requireNonNull(node.database.stream("ann").failure);
    assertThat(node.database.stream("ann").acknowledged).isEqualTo(6);
    assertThat(failure.sequenceNumber()).isEqualTo(7);
    assertThat(failure.attempts()).isBetween(15, 22);
  }

  @Test
  void backlogOfFewKeysTakesLinearWork() {
    SimulatedNode node = node(SETTINGS);
    IntStream.range(0, 4).forEach(i -> node.commit("k" + i, 50_000, false));
    catchUp(node);

    assertThat(node.attempts).isEqualTo(200_000);
    assertThat(node.database.cost).isLessThan(220_000);
  }

  @Test
  @Tag("full")
  void backlogOfManyKeysTakesLinearWork() {
    SimulatedNode node = node(SETTINGS);
    IntStream.range(0, 100_000).forEach(i -> node.commit("k" + i, 1, false));
    catchUp(node);

    assertThat(node.attempts).isEqualTo(100_000);
    assertThat(node.database.cost).isLessThan(5 * 100_000);
  }

  @Test
  void readsOfLargeEventsStayWithinTheByteLimit() {
    SimulatedNode node = new SimulatedNode(1, SETTINGS, DeliveryLimits.DEFAULT, 1 << 20);
    IntStream.range(0, 100).forEach(i -> node.commit("k" + i, 20, i % 2 == 0));

    node.runUntil(
        () -> {
          assertThat(node.scheduler.stats().bufferedBytes()).isLessThan(30 << 20);
          return node.database.pendingKeyCount() == 0;
        },
        HOUR);
  }

  @Test
  @Tag("full")
  void manyParkedKeysNeitherDelayOthersNorSlowTheRecovery() {
    SimulatedNode node = node(SETTINGS);
    int parked = 30_000;
    node.handler = event -> event.key().startsWith("bad") ? Outcome.FAIL : Outcome.SUCCEED;
    IntStream.range(0, parked).forEach(i -> node.commit("bad" + i, 1, true));
    node.runFor(120_000);

    node.commit("good", 1, true);
    node.commit("late", 1, false);
    node.runUntil(() -> node.handled("good") == 1, 50);
    node.runUntil(() -> node.handled("late") == 1, 10_000);

    node.handler = event -> Outcome.SUCCEED;
    long before = node.database.cost;
    catchUp(node);
    assertThat(node.database.cost - before).isLessThan(10L * parked);
  }

  @ParameterizedTest
  @ValueSource(ints = {500, 5_000})
  void consumerWhoseTargetIsDownBacksOffAsAWholeAndRecoversWithinSeconds(int keys) {
    SimulatedNode node = node(SETTINGS);
    node.handler = event -> Outcome.FAIL;
    IntStream.range(0, keys).forEach(i -> node.commit("k" + i, 1, false));
    node.runFor(10_000);

    long before = node.attempts;
    node.runFor(60_000);
    assertThat(node.attempts - before).isBetween(60L, 300L);

    node.handler = event -> Outcome.SUCCEED;
    node.runUntil(() -> node.database.pendingKeyCount() == 0, 8_000);
  }

  @Test
  void eventsThatTheHandlerIgnoresDoNotLiftTheBackoffAndEarlyRetriesDoNotWait() {
    SimulatedNode node = node(SETTINGS);
    node.handler = event -> event.key().startsWith("ignored") ? Outcome.SUCCEED : Outcome.FAIL;
    IntStream.range(0, 5000).forEach(i -> node.commit("k" + i, 1, false));
    long before = 0;
    for (int step = 0; step < 1200; step++) {
      before = step == 600 ? node.attempts : before;
      node.commit("ignored" + step, 1, true);
      node.runFor(100);
    }
    assertThat(node.attempts - before - 600).isBetween(60L, 300L);

    node.commit("flaky", 1, true);
    node.runFor(50);
    node.handler = event -> event.key().equals("flaky") ? Outcome.SUCCEED : Outcome.FAIL;
    node.runUntil(() -> node.handled("flaky") == 1, 3_000);
  }

  @Test
  void firstSuccessAfterAnOutageEndsTheBackoffOfAllKeys() {
    SimulatedNode node = node(SETTINGS);
    node.handler = event -> Outcome.FAIL;
    IntStream.range(0, 50).forEach(i -> node.commit("k" + i, 1, true));
    node.runFor(600_000);

    node.handler = event -> Outcome.SUCCEED;
    node.runUntil(() -> node.database.pendingKeyCount() < 50, 60_000);
    node.runUntil(() -> node.database.pendingKeyCount() == 0, 2_000);
  }

  @Test
  void hangingRetriesLeaveSlotsFreeAndTakeTurns() {
    SimulatedNode node =
        new SimulatedNode(
            1, SETTINGS.withConcurrency(4).withTimeout(Duration.ofSeconds(30)), TINY, 1);
    node.handler = event -> Outcome.FAIL;
    IntStream.range(0, 50).forEach(i -> node.commit("bad" + i, 1, true));
    node.commit("cured", 1, true);
    node.runFor(10_000);
    node.handler = event -> event.key().startsWith("bad") ? Outcome.HANG : Outcome.SUCCEED;
    node.runFor(100_000);

    node.commit("good", 1, true);
    node.runUntil(() -> node.handled("good") == 1, 50);
    node.runUntil(() -> node.handled("cured") == 1, HOUR / 2);
  }

  @Test
  void noEventIsSkippedOrRepeatedUnderRandomFaults() {
    for (int seed = 0; seed < Tier.seeds(120); seed++) {
      int current = seed;
      assertThatCode(() -> runWithFaults(current)).as("seed " + seed).doesNotThrowAnyException();
    }
  }

  private static void runWithFaults(int seed) {
    ConsumerSettings settings =
        SETTINGS
            .withConcurrency(1 + seed % 5)
            .withMaxBatch(1 + seed % 3)
            .withTimeout(Duration.ofMillis(200));
    SimulatedNode node =
        new SimulatedNode(seed, settings, seed % 4 == 0 ? DeliveryLimits.DEFAULT : TINY, 100);
    node.databaseFailureRate = seed % 2 * 0.02;
    node.handler =
        event ->
            switch (node.random.nextInt(60)) {
              case 0 -> Outcome.FAIL;
              case 1 -> Outcome.HANG;
              default -> Outcome.SUCCEED;
            };
    int keys = 2 + seed % 7 * 8;
    for (int i = 0; i < 1500; i++) {
      String key = "k" + node.random.nextInt(keys);
      int action = node.random.nextInt(100);
      if (action < 2) {
        node.held.flip(node.random.nextInt(SimulatedNode.SOURCE.partitions()));
      } else if (action < 4) {
        node.erase(key);
      } else {
        node.commit(key, 1 + node.random.nextInt(3), action > 8);
      }
      node.runFor(node.random.nextInt(2 + seed % 11 * 10));
    }
    node.held.set(0, SimulatedNode.SOURCE.partitions());
    catchUp(node);

    assertThat(node.duplicates).isZero();
    for (int i = 0; i < keys; i++) {
      assertThat(node.handled("k" + i)).isEqualTo(node.database.stream("k" + i).highest);
    }
  }

  private static SimulatedNode withHangingKeys(ConsumerSettings settings) {
    SimulatedNode node = node(settings);
    node.handler = event -> event.key().startsWith("hang") ? Outcome.HANG : Outcome.SUCCEED;
    IntStream.range(0, 200).forEach(i -> node.commit("hang" + i, 1, true));
    return node;
  }

  @Test
  void hangingDeliveriesGiveUpTheirSlots() {
    SimulatedNode node = withHangingKeys(SETTINGS);

    for (int i = 1; i <= 100; i++) {
      node.commit("healthy", 1, true);
      node.runFor(2000);
      assertThat(node.handled("healthy")).isEqualTo(i);
    }
  }

  @Test
  void explicitConcurrencyIncludesHangingDeliveries() {
    SimulatedNode node = withHangingKeys(SETTINGS.withConcurrency(64));

    node.runFor(20_000);

    assertThat(node.attempts).isEqualTo(64);
  }
}
