package io.actormesh.runtime.external;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.config.ExternalSettings;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.LoadedSettings;
import io.actormesh.test.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DiscoveryPollerTest {

  private static final List<ExternalInstance> FOUND =
      List.of(ExternalInstance.of(new HostPort("127.0.0.1", 80), "billing", Map.of()));

  private final VirtualTime time = VirtualTime.startingAt(100);
  private final List<List<ExternalInstance>> updates = new ArrayList<>();
  private CompletableFuture<List<ExternalInstance>> result = new CompletableFuture<>();

  private DiscoveryPoller start(boolean configured) {
    ExternalSettings settings =
        LoadedSettings.load(ConfigFactory.load(), Map.of(), new Findings())
            .features()
            .external()
            .of("billing");
    DiscoveryPoller poller =
        new DiscoveryPoller(
            settings, () -> result, updates::add, configured, new SplittableRandom(1), time);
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
    time.runNext();
    assertThat(updates).containsExactly(FOUND);
    assertThat(poller.warning().orElseThrow())
        .contains("billing", "last known instances", "no name server");

    result = CompletableFuture.completedFuture(List.of());
    time.runNext();
    assertThat(updates).hasSize(2);
    assertThat(poller.warning()).isEmpty();
  }

  @Test
  void serviceWithoutSectionIsLookedUpOnlyWhileInUse() {
    result.complete(FOUND);
    DiscoveryPoller poller = start(false);
    result = CompletableFuture.completedFuture(List.of());

    time.runNext();
    assertThat(updates).hasSize(1);

    poller.markUsed();
    time.runNext();
    assertThat(updates).hasSize(2);
  }

  @Test
  void failuresBackOffUntilALookupSucceeds() {
    result.completeExceptionally(new IOException("refused"));
    start(true);
    List<Duration> delays = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      delays.add(runNextLookup());
    }
    assertThat(delays)
        .zipSatisfy(
            List.of(1000L, 2000L, 4000L, 8000L, 10_000L, 10_000L),
            (delay, millis) -> assertThat(delay.toMillis()).isBetween(millis, millis * 3 / 2));

    result = CompletableFuture.completedFuture(FOUND);
    time.runNext();
    assertThat(runNextLookup()).hasSeconds(1);
  }

  @Test
  void lookupThatNeverCompletesFailsAndIsRepeated() {
    DiscoveryPoller poller = start(true);

    time.runNext();
    assertThat(poller.warning()).isPresent();

    result = CompletableFuture.completedFuture(FOUND);
    time.runNext();
    assertThat(updates).containsExactly(FOUND);
  }

  /** Runs the next lookup, and returns the delay before it. */
  private Duration runNextLookup() {
    long startNanos = time.nowNanos();
    time.runNext();
    return Duration.ofNanos(time.nowNanos() - startNanos);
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
