package io.actormesh.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AwaitilitySettingsTest {

  @Test
  void firstPollIsImmediateAndLaterPollsBackOff() {
    List<Duration> delays = new CopyOnWriteArrayList<>();
    AtomicInteger polls = new AtomicInteger();

    await()
        .conditionEvaluationListener(condition -> delays.add(condition.getPollInterval()))
        .until(() -> polls.incrementAndGet() == 4);

    assertThat(delays).map(Duration::toMillis).containsExactly(0L, 1L, 2L, 4L);
  }
}
