package io.actormesh.runtime.external;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.policy.ServicePolicy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ActiveHealthCheckTest {

  @Test
  void firstProbeThatTimesOutDoesNotExcludeEndpoint() {
    Queue<Runnable> timers = new ArrayDeque<>();
    Duration second = Duration.ofSeconds(1);
    ActiveHealthCheck check =
        new ActiveHealthCheck(
            "billing",
            CompletableFuture::new,
            () -> new ServicePolicy.Health(second, second, 2, 2),
            (delay, task) -> timers.add(task),
            () -> {});
    check.start();

    // Each probe takes two timers: one starts it, and one times it out.
    timers.remove().run();
    timers.remove().run();
    assertThat(check.failure()).isNull();
    assertThat(check.isPending()).isTrue();

    timers.remove().run();
    timers.remove().run();
    assertThat(check.failure()).contains("no response within 1000 ms");
  }
}
