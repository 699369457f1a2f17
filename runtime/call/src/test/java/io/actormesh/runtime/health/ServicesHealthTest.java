package io.actormesh.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.telemetry.Metered;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/**
 * Tests health checks in virtual time, with an interval of 10 s and a timeout of 1 s. Two
 * consecutive results change the health status.
 */
class ServicesHealthTest {

  private static final ServicePolicy.Health POLICY =
      new ServicePolicy.Health(Duration.ofSeconds(10), Duration.ofSeconds(1), 2, 2);
  private static final HealthResult OK = HealthResult.ok();
  private static final HealthResult REFUSED = HealthResult.failed("refused");

  private final VirtualTime time = VirtualTime.startingAt(0);
  private final List<String> changes = new ArrayList<>();
  private final List<Long> checkTimes = new ArrayList<>();
  private HealthCheck check = () -> CompletableFuture.completedStage(OK);

  private final ServicesHealth health =
      new ServicesHealth(
          Map.of("orders", Map.of("database", this::runCheck)),
          new HealthThreads(Runnable::run, time, new SplittableRandom(1)),
          service -> POLICY,
          changes::add);

  @Test
  void serviceIsUnhealthyUntilChecksPassOnce() {
    assertThat(health.failureReason("orders")).contains("database: no result yet");
    health.start("orders");
    assertThat(health.failureReason("orders")).isEmpty();
    assertThat(changes).containsExactly("orders");
    assertThat(health.firstResults()).isCompleted();
    assertThat(((Metered) health::writeMetrics).samples())
        .extracting(sample -> sample.labels() + " " + sample.value())
        .containsExactly("{check=database, service=orders} 1.0");

    health.start("greeter");
    assertThat(health.failureReason("greeter")).isEmpty();
  }

  @Test
  void unexpectedResultIsRecheckedEarly() {
    health.start("orders");
    check = () -> CompletableFuture.completedStage(REFUSED);
    time.advance(Duration.ofSeconds(11));
    assertThat(checkTimes).hasSize(2);
    assertThat(health.failureReason("orders")).isEmpty();
    time.advance(Duration.ofSeconds(2));
    assertThat(checkTimes).hasSize(3);
    assertThat(health.failureReason("orders")).contains("database: refused");
    assertThat(health.unhealthy()).containsExactly("orders: database: refused");
    assertThat(health.notYetHealthy()).isEmpty();

    check = () -> CompletableFuture.completedStage(OK);
    time.advance(Duration.ofSeconds(13));
    assertThat(health.failureReason("orders")).isEmpty();
    assertThat(changes).hasSize(3);
  }

  @Test
  void timeoutExceptionAndNullFailTheCheck() {
    check = CompletableFuture::new;
    health.start("orders");
    assertThat(health.firstResults()).isNotCompleted();
    time.advance(Duration.ofSeconds(1));
    assertThat(health.firstResults()).isCompleted();
    assertThat(health.notYetHealthy()).containsExactly("orders: database: timed out after 1000 ms");

    restartWith(
        () -> {
          throw new IllegalStateException("closed");
        });
    assertThat(health.failureReason("orders"))
        .get()
        .asString()
        .contains("IllegalStateException: closed");
    restartWith(() -> CompletableFuture.failedStage(new IllegalStateException("gone")));
    assertThat(health.failureReason("orders"))
        .get()
        .asString()
        .contains("IllegalStateException: gone");
    restartWith(() -> CompletableFuture.completedStage(null));
    assertThat(health.failureReason("orders")).get().asString().contains("null");
  }

  @Test
  void hangingCheckOccupiesOnlyOneThread() {
    List<Runnable> threads = new ArrayList<>();
    ServicesHealth hanging =
        new ServicesHealth(
            Map.of("orders", Map.of("database", this::runCheck)),
            new HealthThreads(threads::add, time, new SplittableRandom(1)),
            service -> POLICY,
            changes::add);
    hanging.start("orders");
    time.advance(Duration.ofMinutes(1));
    assertThat(threads).hasSize(1);
    assertThat(hanging.failureReason("orders")).get().asString().contains("timed out");
    threads.remove(0).run();
    time.advance(Duration.ofSeconds(12));
    assertThat(threads).hasSize(1);
  }

  @Test
  void stoppedServiceIsNotChecked() {
    health.start("orders");
    health.stop("orders");
    time.advance(Duration.ofMinutes(1));
    assertThat(checkTimes).hasSize(1);
    assertThat(((Metered) health::writeMetrics).samples()).isEmpty();
  }

  private void restartWith(HealthCheck next) {
    health.stop("orders");
    check = next;
    health.start("orders");
  }

  private CompletionStage<HealthResult> runCheck() throws Exception {
    checkTimes.add(time.nowMillis());
    return check.check();
  }
}
