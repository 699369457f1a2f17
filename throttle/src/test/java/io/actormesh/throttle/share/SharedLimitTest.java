package io.actormesh.throttle.share;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedLimitTest {
  private static final long SECOND = 1_000_000_000;
  private static final Claimant HOT = Claimant.of("carts", "add", "hot");
  private static final Claimant OTHER = Claimant.of("stock", "level", 7);

  private final List<LimitHolder> reported = new ArrayList<>();

  private SharedLimit limit(int value, boolean isDefault) {
    return new SharedLimit("calls", value, isDefault, reported::add);
  }

  private static List<Share> fill(SharedLimit limit, Claimant claimant, long nowNanos) {
    List<Share> shares = new ArrayList<>();
    for (Share share; (share = limit.tryAcquire(claimant, 1, nowNanos)) != null; ) {
      shares.add(share);
    }
    return shares;
  }

  @Test
  void defaultLimitKeepsRoomAtEveryLevel() {
    SharedLimit limit = limit(1300, true);

    assertThat(fill(limit, HOT, 0)).hasSizeGreaterThanOrEqualTo(1024);
    assertThat(fill(limit, Claimant.of("carts", "add", "cold"), 0)).hasSizeGreaterThan(50);
    assertThat(fill(limit, Claimant.of("carts", "show", "hot"), 0)).hasSizeGreaterThan(50);
    assertThat(fill(limit, OTHER, 0)).hasSizeGreaterThan(50);
    assertThat(limit.used()).isLessThan(1300);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 64, 5000})
  void soleHolderGetsExactlyAConfiguredLimit(int value) {
    SharedLimit limit = limit(value, false);

    assertThat(fill(limit, HOT, 0)).hasSize(value);
    assertThat(fill(limit, OTHER, 0)).isEmpty();
  }

  @Test
  void soleHolderGetsAConfiguredLimitIfItsRequestsArriveOutOfOrder() {
    SharedLimit limit = limit(100, false);
    requireNonNull(limit.tryAcquire(HOT, 1, SECOND)).release(1);

    assertThat(fill(limit, HOT, SECOND - 1)).hasSize(100);
  }

  @Test
  void configuredLimitKeepsRoomWhileACompetitorIsActive() {
    SharedLimit limit = limit(100, false);
    requireNonNull(limit.tryAcquire(OTHER, 1, 0)).release(1);

    assertThat(fill(limit, HOT, 9 * SECOND)).hasSize(77);
    assertThat(fill(limit, HOT, 10 * SECOND)).hasSize(23);
  }

  @Test
  void competitorsConvergeOnEqualShares() {
    SharedLimit limit = limit(1000, false);
    Deque<Share> first = new ArrayDeque<>(fill(limit, HOT, 0));
    Deque<Share> second = new ArrayDeque<>();

    for (int i = 0; i < 2000; i++) {
      first.remove().release(1);
      second.addAll(fill(limit, OTHER, 0));
      first.addAll(fill(limit, HOT, 0));
      if (!second.isEmpty()) {
        second.remove().release(1);
      }
    }

    assertThat(second.size()).isBetween(first.size() - 20, first.size() + 20);
  }

  @Test
  void lowerCeilingSparesAnOperationThatHoldsLittle() {
    SharedLimit limit = limit(1300, true);
    fill(limit, HOT, 0).get(500).release(1);

    assertThat(limit.tryAcquire(HOT, 1, 975, 0)).isNull();
    assertThat(limit.tryAcquire(OTHER, 1, 975, 0)).isNotNull();
  }

  @Test
  void onlyTheListenerLearnsTheKey() {
    SharedLimit limit = limit(10, false);
    assertThat(fill(limit, HOT, 0)).hasSize(10);

    assertThat(limit.reportRejection(0)).isEqualTo("; carts/add holds the largest share");
    assertThat(reported).containsExactly(new LimitHolder("calls", 10, "carts", "add", "hot", 10));
  }

  @Test
  void racingThreadsLeakNeitherCapacityNorHolders() {
    SharedLimit limit = limit(100, false);

    IntStream.range(0, 200_000)
        .parallel()
        .forEach(
            i ->
                requireNonNull(limit.tryAcquire(Claimant.of("carts", "add", "key" + i % 50), 1, 0))
                    .release(1));

    assertThat(limit.used()).isZero();
    assertThat(limit.holders()).isLessThan(20);
    assertThat(fill(limit, HOT, 10 * SECOND)).hasSize(100);
  }
}
