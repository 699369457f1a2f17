package io.actormesh.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.ILoggingEvent;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.time.Timers;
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
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the warm-up, in which a node serves synthetic requests before it becomes ready. */
@Tag("extended")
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
  void warmUpSucceedsOnNodeWithKeyedService(boolean http) throws Exception {
    Map<String, String> freePorts = Map.of("MESH_PORT", "0", "MESH_ADMIN_PORT", "0");
    StartedParts started = new StartedParts(Timers.system(), part -> {});
    NodePlan plan =
        NodePlan.of(
            new ApplicationConfig(),
            freePorts,
            List.of(),
            Map.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            null);
    try {
      WarmUp.Node plain = new NodeParts(plan, started).warmUp();
      WarmUp.Node keyed =
          new WarmUp.Node(
              plain.system(),
              plain.loops(),
              plain.dispatchers(),
              plain.streams(),
              plain.clients(),
              true,
              () -> false,
              WarmUpEntity::create);
      WarmUp warmUp =
          WarmUp.start(keyed, Duration.ofHours(1), http ? () -> IngressStart.settings(plan) : null);
      AtomicInteger rounds = new AtomicInteger();
      warmUp.stopWhen(elapsed -> rounds.incrementAndGet() > 2);

      warmUp.whenDone().toCompletableFuture().get(30, TimeUnit.SECONDS);
    } finally {
      started.stop().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }
    assertThat(log.events()).singleElement().asString().contains("Warmed up");
  }

  @Test
  void failedWarmUpLogsWarningWithoutFailingStart() throws Exception {
    Map<String, String> freePorts = Map.of("MESH_PORT", "0", "MESH_ADMIN_PORT", "0");
    StartedParts started = new StartedParts(Timers.system(), part -> {});
    NodePlan plan =
        NodePlan.of(
            new ApplicationConfig(),
            freePorts,
            List.of(),
            Map.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            null);
    try {
      WarmUp.start(
              new NodeParts(plan, started).warmUp(),
              Duration.ofSeconds(1),
              () -> {
                throw new NoClassDefFoundError("com/acme/Http");
              })
          .whenDone()
          .toCompletableFuture()
          .get(30, TimeUnit.SECONDS);
    } finally {
      started.stop().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }
    assertThat(log.events())
        .singleElement()
        .asString()
        .contains("WARN", "failed after 0 requests", "may be slow");
  }

  @Test
  void warmUpStopsEarlyWhenNodeIsNeeded() throws Exception {
    Map<String, String> freePorts = Map.of("MESH_PORT", "0", "MESH_ADMIN_PORT", "0");
    StartedParts started = new StartedParts(Timers.system(), part -> {});
    NodePlan plan =
        NodePlan.of(
            new ApplicationConfig(),
            freePorts,
            List.of(),
            Map.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            null);
    try {
      WarmUp warmUp =
          WarmUp.start(
              new NodeParts(plan, started).warmUp(),
              Duration.ofHours(1),
              () -> IngressStart.settings(plan));
      AtomicInteger rounds = new AtomicInteger();

      // Several rounds are allowed to run, so that every kind of request is sent.
      warmUp.stopWhen(elapsed -> rounds.incrementAndGet() > 4);

      warmUp.whenDone().toCompletableFuture().get(30, TimeUnit.SECONDS);
    } finally {
      started.stop().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }
    assertThat(log.events()).singleElement().asString().contains("Warmed up");
  }

  private static String page(MeshNode node, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + node.adminPort() + "/" + path);
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
        .body();
  }
}
