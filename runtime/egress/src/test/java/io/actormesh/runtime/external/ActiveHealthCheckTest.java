package io.actormesh.runtime.external;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ActiveHealthCheckTest {

  @Test
  void timeoutDoesNotRunWhileTheProbeConnects() {
    VirtualTime time = new VirtualTime();
    Duration second = Duration.ofSeconds(1);
    var response = new CompletableFuture<HealthProbe.Result>();
    ActiveHealthCheck check =
        new ActiveHealthCheck(
            "billing",
            startTimeout -> response,
            () -> new ServicePolicy.Health(second, second, 1, 1),
            time,
            () -> {});
    check.start();

    time.advance(Duration.ofSeconds(4));
    response.complete(HealthProbe.Result.HEALTHY);

    assertThat(check.failure()).isNull();
    assertThat(check.isPending()).isFalse();
  }

  @Test
  void firstProbeThatTimesOutDoesNotExcludeEndpoint() {
    VirtualTime time = new VirtualTime();
    Duration second = Duration.ofSeconds(1);
    ActiveHealthCheck check =
        new ActiveHealthCheck(
            "billing",
            startTimeout -> {
              startTimeout.run();
              return new CompletableFuture<>();
            },
            () -> new ServicePolicy.Health(second, second, 2, 2),
            time,
            () -> {});
    check.start();

    // Each probe takes two timers: one starts it, and one times it out.
    time.runNext();
    time.runNext();
    assertThat(check.failure()).isNull();
    assertThat(check.isPending()).isTrue();

    time.runNext();
    time.runNext();
    assertThat(check.failure()).contains("no response within 1000 ms");
  }
}
