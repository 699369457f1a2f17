package io.actormesh.runtime.external;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DiscoveryPollerTest {

  private static final List<ExternalInstance> FOUND =
      List.of(ExternalInstance.of(new HostPort("127.0.0.1", 80), "billing", Map.of()));

  private final List<Duration> delays = new ArrayList<>();
  private final Queue<Runnable> timers = new ArrayDeque<>();
  private final List<List<ExternalInstance>> updates = new ArrayList<>();
  private CompletableFuture<List<ExternalInstance>> result = new CompletableFuture<>();

  private DiscoveryPoller start(boolean configured) {
    ExternalSettings settings =
        ExternalSettings.of(ConfigFactory.load().getConfig("actormesh.external"), "billing");
    DiscoveryPoller poller =
        new DiscoveryPoller(
            settings,
            () -> result,
            updates::add,
            configured,
            () -> 100,
            new SplittableRandom(1),
            (delay, task) -> {
              delays.add(delay);
              timers.add(task);
            });
    poller.start();
    return poller;
  }

  @Test
  void failedLookupKeepsLastResultAndIsReportedUntilRecovery() {
    DiscoveryPoller poller = start(true);
    assertThat(poller.wasPendingAt(200)).isTrue();
    result.complete(FOUND);
    assertThat(poller.wasPendingAt(200)).isFalse();

    result = CompletableFuture.failedFuture(new IOException("no name server"));
    timers.remove().run();
    assertThat(updates).containsExactly(FOUND);
    assertThat(poller.warning().orElseThrow())
        .contains("billing", "last known instances", "no name server");

    result = CompletableFuture.completedFuture(List.of());
    timers.remove().run();
    assertThat(updates).hasSize(2);
    assertThat(poller.warning()).isEmpty();
  }

  @Test
  void serviceWithoutSectionIsLookedUpOnlyWhileInUse() {
    result.complete(FOUND);
    DiscoveryPoller poller = start(false);
    result = CompletableFuture.completedFuture(List.of());

    timers.remove().run();
    assertThat(updates).hasSize(1);

    poller.markUsed();
    timers.remove().run();
    assertThat(updates).hasSize(2);
  }

  @Test
  void failuresBackOffUntilALookupSucceeds() {
    result.completeExceptionally(new IOException("refused"));
    start(true);
    for (int i = 0; i < 5; i++) {
      timers.remove().run();
    }
    assertThat(delays)
        .zipSatisfy(
            List.of(1000L, 2000L, 4000L, 8000L, 10_000L, 10_000L),
            (delay, millis) -> assertThat(delay.toMillis()).isBetween(millis, millis * 3 / 2));

    result = CompletableFuture.completedFuture(FOUND);
    timers.remove().run();
    assertThat(delays).endsWith(Duration.ofSeconds(1));
  }

  @Test
  void retryIsNoSoonerThanTheIntervalOrTheServersRequest() {
    LookupSchedule schedule = new LookupSchedule(Duration.ofSeconds(30), new SplittableRandom(1));

    assertThat(schedule.afterFailure(Duration.ofSeconds(10)))
        .isBetween(Duration.ofSeconds(10), Duration.ofSeconds(15));
    assertThat(schedule.afterResult(false, true, Duration.ZERO)).hasSeconds(30);
    assertThat(schedule.afterFailure(Duration.ofSeconds(10)))
        .isBetween(Duration.ofSeconds(30), Duration.ofSeconds(45));
  }

  @Test
  void watchIsRenewedAtOnceUnlessItKeepsReturningWithoutAChange() {
    LookupSchedule schedule = new LookupSchedule(Duration.ofSeconds(30), new SplittableRandom(1));

    assertThat(schedule.afterResult(true, false, Duration.ofSeconds(10))).isZero();
    assertThat(Stream.generate(() -> schedule.afterResult(true, false, Duration.ZERO)).limit(6))
        .startsWith(Duration.ofMillis(50))
        .endsWith(Duration.ofSeconds(1));
  }
}
