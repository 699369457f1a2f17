package io.actormesh.runtime.external;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.HostPort;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DiscoveryPollerTest {

  private static final List<ExternalInstance> FOUND =
      List.of(ExternalInstance.of(new HostPort("127.0.0.1", 80), "billing", Map.of()));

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
            (delay, task) -> timers.add(task));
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

    timers.remove().run();
    assertThat(updates).hasSize(1);

    poller.markUsed();
    timers.remove().run();
    assertThat(updates).hasSize(2);
  }
}
