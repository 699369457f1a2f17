package io.actormesh.runtime.node.parts;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.ILoggingEvent;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.node.Greeter;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.assembly.NodeBuilder;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.port.IngressStart;
import io.actormesh.runtime.node.process.StartedParts;
import io.actormesh.runtime.time.Timers;
import io.actormesh.runtime.warmup.EchoService;
import io.actormesh.runtime.warmup.WarmUp;
import io.actormesh.test.CapturedLogs;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the warm-up, in which a node serves synthetic requests before it becomes ready. */
@Tag("full")
class WarmUpTest {

  @RegisterExtension final CapturedLogs log = CapturedLogs.of(WarmUp.class);

  @ParameterizedTest
  @ValueSource(strings = {"0", ""})
  void readyNodeHasWarmedUpWithoutAffectingMetrics(String httpPort) throws Exception {
    try (MeshNode node =
        MeshNode.builder()
            .config(ConfigFactory.parseString("actormesh.warm-up = 200 ms"))
            .environment(
                Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", httpPort, "MESH_ADMIN_PORT", "0"))
            .host(Greeter.CONTRACT, Greeter::create)
            .start()) {
      List<ILoggingEvent> events = log.events();
      assertThat(events).singleElement().asString().contains("Warmed up");
      assertThat((int) events.get(0).getArgumentArray()[0]).isPositive();

      for (String page : List.of("metrics", "mesh/v1/services", "mesh/v1/traffic")) {
        assertThat(page(node, page)).contains("greeter").doesNotContain("warm-up");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void warmUpEndsAfterAFixedNumberOfRequests(boolean http) throws Exception {
    NodePlan plan = plan();

    warmUp(plan, Duration.ofSeconds(20), http ? () -> IngressStart.settings(plan) : null);

    // A round ends with the first request or burst that reaches its 200 requests.
    // A starved machine can reach the time limit first.
    assertThat(completedRequests()).isBetween(endedEarly() ? 1 : 20 * 200, 20 * 211);
  }

  @Test
  void warmUpEndsAtItsTimeLimit() throws Exception {
    warmUp(plan(), Duration.ofNanos(1), null);

    assertThat(completedRequests()).isOne();
    assertThat(endedEarly()).isTrue();
  }

  @Test
  void failedWarmUpLogsWarningWithoutFailingStart() throws Exception {
    warmUp(
        plan(),
        Duration.ofSeconds(1),
        () -> {
          throw new NoClassDefFoundError("com/acme/Http");
        });

    assertThat(log.events())
        .singleElement()
        .asString()
        .contains("WARN", "failed after 0 requests", "may be slow");
  }

  private boolean endedEarly() {
    return log.events().get(0).getFormattedMessage().contains("ended it early");
  }

  private int completedRequests() {
    assertThat(log.events()).singleElement().asString().contains("Warmed up");
    return (int) log.events().get(0).getArgumentArray()[0];
  }

  private static NodePlan plan() {
    return NodeBuilder.of(
            MeshNode.builder()
                .environment(Map.of("MESH_PORT", "0", "MESH_ADMIN_PORT", "0"))
                .host(EchoService.CONTRACT, Placement.keyed("name"), key -> EchoService.create()))
        .plan();
  }

  private static void warmUp(
      NodePlan plan, Duration maxDuration, @Nullable Supplier<IngressSettings> ingress)
      throws Exception {
    StartedParts started = new StartedParts(Timers.system(), part -> {});
    try {
      WarmUp.start(new NodeParts(plan, started).warmUp(), maxDuration, ingress)
          .whenDone()
          .toCompletableFuture()
          .get(30, TimeUnit.SECONDS);
    } finally {
      started.stop().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }
  }

  private static String page(MeshNode node, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + node.adminPort() + "/" + path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
        .body();
  }
}
