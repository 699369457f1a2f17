package io.actormesh.runtime.events.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.state.ApplicationClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the cutoff times of the retention after an advance of the application clock. */
class RetentionTest implements TopicStorage.Messages {

  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  private static final Duration RETENTION = Duration.ofSeconds(1);

  private Instant now = START;
  private Instant lastCutoff = Instant.EPOCH;
  private Instant lastIdleCutoff = Instant.EPOCH;

  @Override
  public boolean anyStoredBy(Instant time) {
    return false;
  }

  @Override
  public Optional<String> expire(String afterKey, Instant cutoff, Instant idleCutoff) {
    lastCutoff = cutoff;
    lastIdleCutoff = idleCutoff;
    return Optional.empty();
  }

  @Test
  void lastMessageOfKeyIsKeptUntilItsEntityHasPassivatedInRealTime() {
    ApplicationClock application = new ApplicationClock();
    Retention retention = new Retention(() -> now, application);
    retention.step(this, RETENTION);
    application.advance(Duration.ofDays(1));

    for (int second = 1; second <= 6; second++) {
      now = START.plusSeconds(second);
      retention.step(this, RETENTION);
      assertThat(lastCutoff).isAfterOrEqualTo(START.plus(Duration.ofDays(1)));
      assertThat(lastIdleCutoff).isBeforeOrEqualTo(START);
    }

    now = START.plusSeconds(12);
    retention.step(this, RETENTION);
    assertThat(lastIdleCutoff).isAfter(START.plus(Duration.ofDays(1)));
  }
}
