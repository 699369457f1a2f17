package io.actormesh.runtime.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseClockTest {

  private final VirtualTime time = new VirtualTime();
  private Duration nodeError = Duration.ZERO;
  private long databaseOriginMillis = 1_700_000_000_000L;
  private final DatabaseClock clock =
      new DatabaseClock(
          () -> Instant.ofEpochMilli(databaseMillis()).plus(nodeError), time, this::databaseMillis);

  private long databaseMillis() {
    return databaseOriginMillis + time.nowMillis();
  }

  @ParameterizedTest
  @ValueSource(ints = {-2, 2})
  void jumpOfTheNodeClockIsMeasuredButNotFollowed(int hours) {
    clock.synchronize(this::databaseMillis);
    nodeError = Duration.ofHours(hours);
    time.advance(Duration.ofSeconds(1));
    assertThat(clock.millis()).isEqualTo(databaseMillis());

    clock.synchronize(this::databaseMillis);

    assertThat(clock.millis()).isEqualTo(databaseMillis());
    assertThat(clock.nodeOffset()).isEqualTo(nodeError);
  }

  @ParameterizedTest
  @ValueSource(longs = {-60_000, 60_000})
  void jumpOfTheDatabaseClockIsFollowed(long millis) {
    clock.synchronize(this::databaseMillis);
    databaseOriginMillis += millis;

    clock.synchronize(this::databaseMillis);

    assertThat(clock.millis()).isEqualTo(databaseMillis());
  }

  @Test
  void slowQueryNeitherMovesTheClockNorCountsAsAnOffset() {
    clock.synchronize(this::databaseMillis);

    clock.synchronize(
        () -> {
          time.advance(Duration.ofSeconds(3));
          long millis = databaseMillis();
          time.advance(Duration.ofSeconds(5));
          return millis;
        });

    assertThat(clock.millis()).isEqualTo(databaseMillis());
    assertThat(clock.nodeOffset()).isZero();
  }

  @Test
  void databaseIsQueriedOnlyUntilTheFirstSynchronization() {
    DatabaseClock unreachable =
        new DatabaseClock(
            () -> Instant.EPOCH,
            time,
            () -> {
              throw new IllegalStateException("unreachable");
            });
    assertThatThrownBy(unreachable::instant).hasMessage("unreachable");

    unreachable.synchronize(this::databaseMillis);
    time.advance(Duration.ofHours(1));

    assertThat(unreachable.millis()).isEqualTo(databaseMillis());
  }
}
