package io.actormesh.runtime.health;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.telemetry.HealthCheckSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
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

  private final TreeMap<Long, List<Runnable>> due = new TreeMap<>();
  private final List<String> changes = new ArrayList<>();
  private final List<Long> checkTimes = new ArrayList<>();
  private HealthCheck check = () -> CompletableFuture.completedStage(OK);
  private long nowMillis;

  private final ServicesHealth health =
      new ServicesHealth(
          Map.of("orders", Map.of("database", this::runCheck)),
          new HealthThreads(Runnable::run, this::schedule, new SplittableRandom(1)),
          service -> POLICY,
          changes::add);

  @Test
  void serviceIsUnhealthyUntilChecksPassOnce() {
    assertThat(health.failureReason("orders")).contains("database: no result yet");
    health.start("orders");
    assertThat(health.failureReason("orders")).isEmpty();
    assertThat(changes).containsExactly("orders");
    assertThat(health.firstResults()).isCompleted();
    assertThat(health.snapshot())
        .containsExactly(new HealthCheckSnapshot("orders", "database", true));

    health.start("greeter");
    assertThat(health.failureReason("greeter")).isEmpty();
  }

  @Test
  void unexpectedResultIsRecheckedEarly() {
    health.start("orders");
    check = () -> CompletableFuture.completedStage(REFUSED);
    advance(Duration.ofSeconds(11));
    assertThat(checkTimes).hasSize(2);
    assertThat(health.failureReason("orders")).isEmpty();
    advance(Duration.ofSeconds(2));
    assertThat(checkTimes).hasSize(3);
    assertThat(health.failureReason("orders")).contains("database: refused");
    assertThat(health.unhealthy()).containsExactly("orders: database: refused");
    assertThat(health.notYetHealthy()).isEmpty();

    check = () -> CompletableFuture.completedStage(OK);
    advance(Duration.ofSeconds(13));
    assertThat(health.failureReason("orders")).isEmpty();
    assertThat(changes).hasSize(3);
  }

  @Test
  void timeoutExceptionAndNullFailTheCheck() {
    check = CompletableFuture::new;
    health.start("orders");
    assertThat(health.firstResults()).isNotCompleted();
    advance(Duration.ofSeconds(1));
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
            new HealthThreads(threads::add, this::schedule, new SplittableRandom(1)),
            service -> POLICY,
            changes::add);
    hanging.start("orders");
    advance(Duration.ofMinutes(1));
    assertThat(threads).hasSize(1);
    assertThat(hanging.failureReason("orders")).get().asString().contains("timed out");
    threads.remove(0).run();
    advance(Duration.ofSeconds(12));
    assertThat(threads).hasSize(1);
  }

  @Test
  void stoppedServiceIsNotChecked() {
    health.start("orders");
    health.stop("orders");
    advance(Duration.ofMinutes(1));
    assertThat(checkTimes).hasSize(1);
    assertThat(health.snapshot()).isEmpty();
  }

  private void restartWith(HealthCheck next) {
    health.stop("orders");
    check = next;
    health.start("orders");
  }

  private CompletionStage<HealthResult> runCheck() throws Exception {
    checkTimes.add(nowMillis);
    return check.check();
  }

  private void schedule(Duration delay, Runnable task) {
    due.computeIfAbsent(nowMillis + delay.toMillis(), at -> new ArrayList<>()).add(task);
  }

  private void advance(Duration time) {
    long end = nowMillis + time.toMillis();
    while (!due.isEmpty() && due.firstKey() <= end) {
      Map.Entry<Long, List<Runnable>> next = requireNonNull(due.pollFirstEntry());
      nowMillis = next.getKey();
      next.getValue().forEach(Runnable::run);
    }
    nowMillis = end;
  }
}
