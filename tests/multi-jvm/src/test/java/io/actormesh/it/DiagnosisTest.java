package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.test.UnusedPorts;
import io.actormesh.testkit.MeshCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that {@code meshctl check} detects problems and that policies are parsed as intended. */
@Tag("full")
class DiagnosisTest {

  private static final ServiceContract<Command> FLAKY = ServiceContract.of("flaky", Command.class);

  sealed interface Command {}

  /** A request that the service leaves unhandled if the number is divisible by three. */
  record Try(int number, ActorRef<Done> replyTo) implements Command {}

  private static MeshCluster mesh(
      int nodes, String settings, IntFunction<Map<String, String>> variables) {
    return MeshCluster.builder()
        .nodes(nodes)
        .config(settings)
        .environment(variables)
        .each((node, index) -> node.host(FLAKY, DiagnosisTest::flaky).expose(FLAKY))
        .start();
  }

  private static MeshCluster mesh(String settings) {
    return mesh(1, settings, index -> Map.of());
  }

  private static Behavior<Command> flaky() {
    return Behaviors.receiveMessage(
        command -> {
          Try attempt = (Try) command;
          if (attempt.number() % 3 == 0) {
            return Behaviors.unhandled();
          }
          attempt.replyTo().tell(Done.done());
          return Behaviors.same();
        });
  }

  private static URI admin(MeshCluster mesh, String path) {
    return URI.create("http://127.0.0.1:" + mesh.node(0).adminPort() + "/mesh/v1/" + path);
  }

  private static HttpResponse<String> put(MeshCluster mesh, String type, String settings)
      throws Exception {
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(admin(mesh, "policies/flaky"))
                .header("Content-Type", type)
                .header("Cookie", "other-application=" + "x".repeat(9000))
                .PUT(HttpRequest.BodyPublishers.ofString(settings))
                .build(),
            HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void detectsFailuresAtFourCallsPerSecond() throws Exception {
    ScheduledExecutorService caller = Executors.newSingleThreadScheduledExecutor();
    try (MeshCluster mesh = mesh("")) {
      AtomicInteger number = new AtomicInteger();
      var unused =
          caller.scheduleAtFixedRate(
              () -> {
                var ignored =
                    mesh.client(FLAKY)
                        .<Done>ask(replyTo -> new Try(number.incrementAndGet(), replyTo));
              },
              0,
              250,
              TimeUnit.MILLISECONDS);
      await()
          .atMost(60, SECONDS)
          .until(
              () ->
                  Http.json(admin(mesh, "traffic")).at("/calls/failuresPerSecond").asDouble() > 0);

      assertThat(Http.get(admin(mesh, "check"))).contains("CHECK-FAILURES", "MESH-UNHANDLED");
    } finally {
      caller.shutdownNow();
    }
  }

  @Test
  void detectsActiveFaultInjection() throws Exception {
    try (MeshCluster mesh = mesh("actormesh.services.flaky.faults = [{ delay = 1 s }]")) {
      assertThat(Http.get(admin(mesh, "check"))).contains("CHECK-FAULTS");

      assertThat(put(mesh, "application/hocon", "faults = []").statusCode()).isEqualTo(200);

      assertThat(Http.get(admin(mesh, "check"))).doesNotContain("CHECK-FAULTS");
    }
  }

  @Test
  void detectsUnavailableConsul() throws Exception {
    String consul =
        "actormesh.consul { publish = on, address = \"http://127.0.0.1:"
            + UnusedPorts.next()
            + "\" }";
    try (MeshCluster mesh = mesh(consul)) {
      await()
          .atMost(60, SECONDS)
          .until(() -> Http.get(admin(mesh, "check")), check -> check.contains("consul: "));
    }
  }

  @Test
  void detectsUnmappedLinkPortWithoutCalls() throws Exception {
    Map<String, String> unmapped = Map.of("MESH_LINK_PORT", String.valueOf(UnusedPorts.next()));
    try (MeshCluster mesh =
        mesh(2, "actormesh.link.bind-port = 0", index -> index == 1 ? unmapped : Map.of())) {
      await()
          .atMost(60, SECONDS)
          .untilAsserted(
              () ->
                  assertThat(Http.get(admin(mesh, "check")))
                      .contains("CHECK-UNREACHABLE", "MESH_LINK_PORT"));
    }
  }

  @Test
  void yamlAliasMatchesSameCallersAsItsAnchor() throws Exception {
    String yaml =
        """
        priorities:
          - when: { "header:x-country": &blocked [NO, 0x1F] }
            priority: sheddable
        faults:
          - when: { "header:x-country": *blocked }
            refuse: on
        ---
        """;
    try (MeshCluster mesh = mesh("actormesh.ingress.baggage = [X-Country]")) {
      assertThat(put(mesh, "application/yaml", yaml).statusCode()).isEqualTo(200);

      assertThat(
              List.of(
                  call(mesh, "NO"), call(mesh, "0x1F"), call(mesh, "false"), call(mesh, "blocked")))
          .containsExactly(503, 503, 204, 204);
    }
  }

  private static int call(MeshCluster mesh, String country) throws Exception {
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(mesh.uri("/flaky/try"))
                .header("Content-Type", "application/json")
                .header("X-Country", country)
                .POST(HttpRequest.BodyPublishers.ofString("{\"number\":1}"))
                .build(),
            HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }

  @Test
  void rejectsDuplicateJsonKeyAndOversizedPolicy() throws Exception {
    try (MeshCluster mesh = mesh("")) {
      HttpResponse<String> duplicate =
          put(mesh, "application/json", "{\"deadline\":\"1 s\",\n\"deadline\":\"2 s\"}");
      HttpResponse<String> large = put(mesh, "application/hocon", "#".repeat(100_000));

      assertThat(duplicate.statusCode()).isEqualTo(400);
      assertThat(duplicate.body()).contains("line 2", "deadline");
      assertThat(large.statusCode()).isEqualTo(413);
      assertThat(large.body()).contains("32768 bytes");
    }
  }

  @Test
  void quotaBurstDefaultsToRate() throws Exception {
    try (MeshCluster mesh =
        mesh("actormesh.services.flaky.throttle.quota = [{ name = all, rate = 10 }]")) {
      List<CompletableFuture<Done>> calls =
          IntStream.range(0, 5)
              .mapToObj(
                  i ->
                      mesh.client(FLAKY)
                          .<Done>ask(replyTo -> new Try(1, replyTo))
                          .toCompletableFuture())
              .toList();

      assertThat(calls).allSatisfy(call -> assertThat(call).succeedsWithin(20, SECONDS));
    }
  }
}
