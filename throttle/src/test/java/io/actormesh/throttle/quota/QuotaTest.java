package io.actormesh.throttle.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.actormesh.throttle.Decision.Reason;
import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.Rate;
import io.actormesh.throttle.Work;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotaTest {

  private static final long SECOND = 1_000_000_000;

  /** Ten permits per second with a burst of five. */
  private static final Rate TEN_PER_SECOND = new Rate(10, Duration.ofSeconds(1), 5);

  private static int admitted(Quota quota, long key, int calls, long now) {
    int admitted = 0;
    for (int i = 0; i < calls; i++) {
      admitted += quota.tryAcquire(key, Work.ONE, now).admitted() ? 1 : 0;
    }
    return admitted;
  }

  private static QuotaNode singleNode() {
    return new QuotaNode("a", 0);
  }

  @Test
  void limitAppliesPerKey() {
    Quota quota = singleNode().quota("shop/calls", "calls", TEN_PER_SECOND);
    assertThat(admitted(quota, 1, 8, 0)).isEqualTo(5);
    assertThat(admitted(quota, 2, 8, 0)).isEqualTo(5);
    assertThat(admitted(quota, 1, 8, SECOND / 5)).isEqualTo(2);
    assertThat(quota.keys()).isEqualTo(2);
    assertThat(quota.refused()).isEqualTo(12);
  }

  @Test
  void rejectionReportsLimitAndRetryAfter() {
    Quota quota = singleNode().quota("shop/calls", "calls", TEN_PER_SECOND);
    assertThat(admitted(quota, 1, 5, 0)).isEqualTo(5);
    assertThat(quota.tryAcquire(1, Work.ONE, 0))
        .isInstanceOfSatisfying(
            Refused.class,
            refused -> {
              assertThat(refused.reason()).isEqualTo(Reason.RATE);
              assertThat(refused.limit()).isEqualTo("calls");
              assertThat(refused.value()).isEqualTo(10);
              assertThat(refused.retryAfter())
                  .isBetween(Duration.ofMillis(100), Duration.ofMillis(113));
            });
  }

  @Test
  void refundRestoresPermit() {
    Quota quota = singleNode().quota("shop/calls", "calls", TEN_PER_SECOND);
    assertThat(admitted(quota, 1, 5, 0)).isEqualTo(5);
    quota.refund(1, Work.ONE, 0);
    assertThat(quota.remaining(1, 0)).isEqualTo(1);
    assertThat(admitted(quota, 1, 5, 0)).isEqualTo(1);
  }

  @Test
  void evictsIdleKeys() {
    QuotaNode node = singleNode();
    Quota quota = node.quota("shop/calls", "calls", TEN_PER_SECOND);
    assertThat(admitted(quota, 1, 3, 0)).isEqualTo(3);
    for (int tick = 1; tick < 20; tick++) {
      assertThat(node.tick(tick * SECOND / 10)).isEmpty();
    }
    assertThat(quota.keys()).isZero();
  }

  @Test
  void ticksDoNotRestoreBurstEarly() {
    QuotaNode node = singleNode();
    Quota quota = node.quota("shop/calls", "calls", new Rate(10, Duration.ofSeconds(1), 50));
    assertThat(admitted(quota, 1, 60, 0)).isEqualTo(50);
    for (int tick = 1; tick <= 20; tick++) {
      assertThat(node.tick(tick * SECOND / 10)).isEmpty();
    }
    assertThat(admitted(quota, 1, 60, 2 * SECOND)).isBetween(20, 22);
  }

  @Test
  void keysBeyondMaximumShareLimits() {
    Quota quota = singleNode().quota("shop/calls", "calls", TEN_PER_SECOND);
    for (long key = 0; key < 3L * Quota.MAX_KEYS; key++) {
      var unused = quota.tryAcquire(key << 20 | key, Work.ONE, 0);
    }
    assertThat(quota.keys()).isBetween(Quota.MAX_KEYS, Quota.MAX_KEYS + 1024);
  }

  @Test
  void leaseChangesRateWithoutRestoringUsedPermits() {
    QuotaNode node = singleNode();
    node.members(new QuotaMembers("a", List.of("a", "b"), Set.of()), 0);
    Quota quota = node.quota("shop/calls", "calls", new Rate(100, Duration.ofSeconds(1), 10));
    assertThat(admitted(quota, 1, 20, 0)).isEqualTo(10);
    // The node has half of the limit, which is one permit every 20 ms.
    assertThat(admitted(quota, 1, 20, SECOND / 10)).isEqualTo(5);
    node.receive(
        "b",
        new QuotaMessage("a", List.of(), List.of(new QuotaLease("shop/calls", 1, 100)), List.of()),
        SECOND / 10);
    assertThat(admitted(quota, 1, 20, SECOND / 10)).isZero();
    assertThat(admitted(quota, 1, 20, SECOND / 5)).isEqualTo(10);
  }

  @Test
  void ignoresMessageForUnknownQuota() {
    QuotaNode node = singleNode();
    node.receive(
        "b",
        new QuotaMessage("a", List.of(), List.of(new QuotaLease("other", 1, 100)), List.of()),
        0);
    assertThat(node.tick(0)).isEmpty();
  }

  @Test
  void fewKeysChangeCoordinatorWhenNodeJoins() {
    QuotaMembers three = new QuotaMembers("a", List.of("a", "b", "c"), Set.of());
    QuotaMembers four = new QuotaMembers("a", List.of("d", "c", "b", "a"), Set.of());
    int moved = 0;
    for (long key = 0; key < 4000; key++) {
      String coordinator = four.coordinator("calls", key);
      if (!coordinator.equals(three.coordinator("calls", key))) {
        assertThat(coordinator).isEqualTo("d");
        moved++;
      }
    }
    assertThat(moved).isBetween(800, 1200);
  }

  @Property(tries = 200, seed = "1")
  void allocationSumsToTotalAndSatisfiesSmallDemands(
      @ForAll @DoubleRange(min = 1, max = 1e6) double total,
      @ForAll @Size(min = 1, max = 12) List<@DoubleRange(min = 0, max = 1e6) Double> demandList) {
    double[] demands = demandList.stream().mapToDouble(each -> each).toArray();
    double[] shares = MaxMinFairness.allocate(total, demands);
    assertThat(Arrays.stream(shares).sum()).isCloseTo(total, within(1e-6));
    for (int i = 0; i < shares.length; i++) {
      double even = total / shares.length;
      assertThat(shares[i]).isGreaterThan(Math.min(demands[i], even) - 1e-6);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 30", "2, 30", "3, 20", "5, 12"})
  void nodeWithoutMajorityKeepsItsShare(int knownSize, int perSecond) {
    QuotaNode node = singleNode();
    node.members(QuotaMembers.singleNode("a").withoutMajority(knownSize), 0);
    Rate rate = new Rate(60, Duration.ofSeconds(1), 30);
    Quota quota = node.quota("shop/calls", "calls", rate);
    StreamQuota stream = node.streamQuota("partner", rate, warning -> {}, 0);
    for (long now = 0; now < 600 * SECOND; now += SECOND / 100) {
      var unusedCall = quota.tryAcquire(1, Work.ONE, now);
      var unusedElement = stream.tryAcquire(Work.ONE, now);
      if (now % (SECOND / 10) == 0) {
        assertThat(node.tick(now)).isEmpty();
      }
    }
    assertThat(quota.admitted() / 600.0).isCloseTo(perSecond, within(0.5));
    assertThat(stream.granted() / 600.0).isCloseTo(perSecond, within(0.5));
  }
}
