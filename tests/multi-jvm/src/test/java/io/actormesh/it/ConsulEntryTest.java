package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.consul.CheckState;
import io.actormesh.membership.consul.ConsulClient;
import io.actormesh.membership.consul.ConsulEntry;
import io.actormesh.membership.consul.ConsulRegistration;
import io.actormesh.membership.consul.ConsulSettings;
import io.actormesh.runtime.config.NodeSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a node's registration with a Consul agent that still holds the node's previous
 * registration.
 */
@Tag("extended")
class ConsulEntryTest {

  private static final Duration TTL = Duration.ofMinutes(5);
  private static final ConsulEntry ENTRY =
      new ConsulEntry("probe@one", "probe", "127.0.0.1", 80, List.of(), Map.of());

  @TempDir Path folder;

  @Test
  void nodeRestartedAfterCrashIsImmediatelyInRotation() throws Exception {
    ActorTestKit crashing = ActorTestKit.create(ConfigFactory.load());
    ActorTestKit kit = ActorTestKit.create(ConfigFactory.load());
    try (ConsulAgent agent = ConsulAgent.start(folder)) {
      refresh(register(crashing, agent, new CheckState(false, "starting")));
      crashing.shutdownTestKit();
      assertThat(agent.instances("probe")).hasSize(1);
      assertThat(agent.passingInstances("probe")).isEmpty();

      ConsulRegistration restarted = register(kit, agent, new CheckState(true, "running"));
      refresh(restarted);

      assertThat(agent.passingInstances("probe")).hasSize(1);
      restarted.deregister().toCompletableFuture().orTimeout(20, SECONDS).join();
    } finally {
      kit.shutdownTestKit();
    }
  }

  private static void refresh(ConsulRegistration entry) {
    entry.refresh().toCompletableFuture().orTimeout(20, SECONDS).join();
  }

  private static ConsulRegistration register(
      ActorTestKit kit, ConsulAgent agent, CheckState state) {
    ConsulSettings settings =
        NodeSettings.load(
                ConfigFactory.parseString("actormesh.consul.address = \"" + agent.address() + '"')
                    .withFallback(ConfigFactory.load()),
                Map.of())
            .consul();
    return ConsulRegistration.start(
        new ConsulClient(settings, kit.system().executionContext()),
        ENTRY,
        () -> CompletableFuture.completedFuture(state),
        TTL,
        kit.scheduler(),
        kit.system().executionContext());
  }
}
