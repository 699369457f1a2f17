package io.actormesh.runtime.call;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UploadClockTest {
  private static final long TIMEOUT = 15;
  private static final long DEADLINE = 15;

  private long now;

  private UploadClock clock(long maxExtension, boolean paced) {
    return new UploadClock(() -> now, new UploadTimeout(TIMEOUT, maxExtension, paced));
  }

  private void receiveAt(UploadClock clock, long time) {
    var unused = clock.onDemand();
    now = time;
    clock.onWaitEnded();
  }

  @Test
  void deadlineStaysUntilTheServiceReads() {
    now = 10;
    UploadClock clock = clock(1000, true);
    clock.onWaitEnded();

    assertThat(clock.deadlineNanos(DEADLINE)).isEqualTo(DEADLINE);
    assertThat(clock.serviceNanos(0, now)).isEqualTo(10);
  }

  @Test
  void deadlineAndLatencyStartAtTheLastElement() {
    UploadClock clock = clock(1000, false);
    receiveAt(clock, 10);
    receiveAt(clock, 20);
    now = 23;

    assertThat(clock.deadlineNanos(DEADLINE)).isEqualTo(35);
    assertThat(clock.serviceNanos(0, now)).isEqualTo(3);
  }

  @Test
  void onlyAPacedStreamStopsTheDeadlineWhileTheServiceWaits() {
    UploadClock paced = clock(1000, true);
    UploadClock unpaced = clock(1000, false);
    assertThat(paced.onDemand()).isTrue();
    assertThat(unpaced.onDemand()).isTrue();
    now = 100;

    assertThat(paced.deadlineNanos(DEADLINE)).isEqualTo(115);
    assertThat(unpaced.deadlineNanos(DEADLINE)).isEqualTo(DEADLINE);
    assertThat(unpaced.serviceNanos(0, now)).isZero();
  }

  @Test
  void contextFollowsTheDeadlineUpToItsLimit() {
    UploadClock clock = clock(20, true);
    var context =
        new CallContext(
            "files",
            "Put",
            "edge",
            Priority.NORMAL,
            DEADLINE,
            1,
            null,
            null,
            Baggage.EMPTY,
            InheritedValues.NONE,
            new NestedCalls(null, clock));

    receiveAt(clock, 10);
    assertThat(context.deadlineNanos()).isEqualTo(25);
    receiveAt(clock, 30);
    assertThat(context.deadlineNanos()).isEqualTo(35).isEqualTo(context.maxDeadlineNanos());
  }
}
