package io.actormesh.runtime.tap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.cluster.ClusterConfig;
import io.actormesh.membership.cluster.ClusterSettings;
import io.actormesh.membership.cluster.Membership;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests tapping the calls of a remote node. */
class MeshTapsTest {

  private final ActorSystem<Void> localSystem = system();
  private final ActorSystem<Void> remoteSystem = system();

  @AfterEach
  void terminate() throws Exception {
    localSystem.terminate();
    remoteSystem.terminate();
    localSystem.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
    remoteSystem.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
  }

  @Test
  void tapOpensOnTargetNodeAndClosesWhenSubscriberCancels() throws Exception {
    CallTap localTap = new CallTap(() -> 0, true);
    CallTap remoteTap = new CallTap(() -> 0, true);
    Map<String, String> nodes = Map.of(address(localSystem), "near", address(remoteSystem), "far");
    LiveCallFeed calls = start(localSystem, "near", localTap, nodes);
    LiveCallFeed unused = start(remoteSystem, "far", remoteTap, nodes);
    TapFilter filter = new TapFilter("stock", "", "", "", false);

    CompletionStage<TapBatch> first =
        calls.subscribe(filter, "far").runWith(Sink.head(), localSystem);
    await().atMost(Duration.ofSeconds(20)).until(() -> !remoteTap.open().isEmpty());
    assertThat(localTap.open()).isEmpty();
    OpenTap tap = remoteTap.open().get(0);
    assertThat(tap.tryReserve("cart", "add", "web", "OK")).isFalse();
    assertThat(tap.tryReserve("stock", "reserve", "cart", "OK")).isTrue();
    TappedCall call =
        new TappedCall(
            0,
            "far",
            "cart",
            "",
            "stock",
            "reserve",
            "OK",
            "n/0",
            1,
            9,
            1,
            2,
            "",
            Map.of("t", "1"),
            "{}",
            "",
            "");
    tap.add(call);

    assertThat(first.toCompletableFuture().get(20, TimeUnit.SECONDS).calls()).containsExactly(call);
    await().atMost(Duration.ofSeconds(20)).until(() -> remoteTap.open().isEmpty());
  }

  private static LiveCallFeed start(
      ActorSystem<?> system, String name, CallTap tap, Map<String, String> nodes) {
    return MeshTaps.start(system, name, tap, () -> nodes, DispatcherSelector.defaultDispatcher());
  }

  private static String address(ActorSystem<?> system) {
    return Membership.nodeId(system).address();
  }

  private static ActorSystem<Void> system() {
    Config config = ClusterConfig.of(ClusterSettings.forTests()).withFallback(ConfigFactory.load());
    return ActorSystem.create(Behaviors.empty(), "mesh", config);
  }
}
