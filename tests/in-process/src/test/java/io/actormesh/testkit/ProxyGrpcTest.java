package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.external.http.Exchange;
import io.actormesh.runtime.external.http.HttpProtocol;
import io.actormesh.runtime.external.http.HttpTransport;
import io.actormesh.runtime.external.http.ResponseHandler;
import io.actormesh.runtime.external.http.StreamedBody;
import io.actormesh.runtime.external.http.UpstreamFailure;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.external.http.UpstreamSettings;
import io.actormesh.runtime.grpc.GrpcHeaders;
import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.test.GrpcInterop;
import io.actormesh.test.ModuleFiles;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.RunningProgram;
import io.actormesh.test.TcpRelay;
import io.actormesh.test.UnusedPorts;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http2.Http2Headers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.stream.javadsl.AsPublisher;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.reactivestreams.Subscriber;

/** Tests the ingress's routes to external gRPC services. */
@Tag("extended")
@Needs("grpc_interop")
class ProxyGrpcTest {

  private static final String CONFIG =
      """
      actormesh.external.cart.endpoints = [{ address = "127.0.0.1:%d" }]
      actormesh.ingress {
        proxy = [{ grpc-service = shop.Cart, service = cart }]
        access.rules = [{ deny = [anyone], routes = ["cart/Purge"] }]
      }
      actormesh.drain.stream-patience = 100 ms
      """;

  private static LinkLoops loops;
  private static ProxiedGrpcServer server;
  private static MeshCluster mesh;

  @BeforeAll
  static void start() throws Exception {
    loops = LinkLoops.start("proxy-test", 1);
    server = new ProxiedGrpcServer(loops);
    mesh = MeshCluster.builder().nodes(1).config(CONFIG.formatted(server.port)).start();
  }

  @AfterAll
  static void stop() throws Exception {
    mesh.close();
    loops.shutdown(Duration.ofSeconds(2)).toCompletableFuture().get(20, SECONDS);
  }

  /** A call that collects the whole response. */
  private static final class GrpcCall extends CompletableFuture<UpstreamResponse>
      implements ResponseHandler {

    private final Exchange exchange;

    GrpcCall(MeshCluster target, String method, String timeout, @Nullable StreamedBody body) {
      HttpHeaders headers = new DefaultHttpHeaders().add("content-type", "application/grpc");
      if (!timeout.isEmpty()) {
        headers.add("grpc-timeout", timeout);
      }
      int port = target.node(0).httpPort().orElseThrow();
      exchange =
          new HttpTransport(loops, Ticker.system(), Runnable::run)
              .upstream(
                  new UpstreamSettings(
                      "127.0.0.1", port, HttpProtocol.HTTP_2, null, Duration.ofSeconds(15)))
              .send(
                  new UpstreamRequest(
                      "POST",
                      "/shop.Cart/" + method,
                      headers,
                      ByteString.fromString("hi"),
                      body,
                      false,
                      1 << 20),
                  this);
    }

    HttpHeaders status() throws Exception {
      UpstreamResponse response = get(20, SECONDS);
      return response.trailers().isEmpty() ? response.headers() : response.trailers();
    }

    @Override
    public void onResponse(UpstreamResponse response) {
      complete(response);
    }

    @Override
    public void onFailure(UpstreamFailure failure) {
      completeExceptionally(failure);
    }
  }

  private static Http2Headers lastRequest() {
    return server.requests.get(server.requests.size() - 1);
  }

  @Test
  void passesTrailersInBothDirectionsExceptForReservedOnes() throws Exception {
    StreamedBody body =
        new StreamedBody() {
          @Override
          public void subscribe(Subscriber<? super ByteString> subscriber) {
            Source.single(ByteString.fromString("body"))
                .runWith(
                    Sink.<ByteString>asPublisher(AsPublisher.WITHOUT_FANOUT), mesh.node(0).system())
                .subscribe(subscriber);
          }

          @Override
          public HttpHeaders trailers() {
            return new DefaultHttpHeaders().add("grpc-status", "5").add("mesh-identity", "forged");
          }
        };
    GrpcCall call = new GrpcCall(mesh, "Echo", "", body);

    assertThat(call.status().names()).containsExactly("grpc-status");
    assertThat(call.get().body().utf8String()).isEqualTo("body");
    assertThat(lastRequest().contains("te", "trailers")).isTrue();
    assertThat(lastRequest().contains("grpc-timeout")).isFalse();
  }

  @Tag("full")
  @Test
  void routesByHostAndServicePattern() throws Exception {
    String config =
        """
        actormesh.external.cart.endpoints = [{ address = "127.0.0.1:%d" }]
        actormesh.external.other.endpoints = [{ address = "127.0.0.1:%d" }]
        actormesh.ingress.proxy = [
          { grpc-service = shop.Cart, service = other }
          { host = "127.0.0.1", grpc-service = "*", service = other }
          { host = "127.0.0.1", grpc-service = "shop.*", service = cart }
          { host = shop.test, grpc-service = shop.Cart, service = other }
        ]
        """
            .formatted(server.port, UnusedPorts.next());
    try (MeshCluster gateway = MeshCluster.builder().nodes(1).config(config).start()) {
      UpstreamResponse response = new GrpcCall(gateway, "Echo", "", null).get(20, SECONDS);

      assertThat(response.body().utf8String()).isEqualTo("hi");
    }
  }

  @Tag("full")
  @Test
  void deadlineCoversTheWholeStream() throws Exception {
    assertThat(new GrpcCall(mesh, "Quiet", "1S", null).status().get("grpc-status")).isEqualTo("4");
    await().until(() -> server.openStreams.get() == 0);
  }

  @Tag("full")
  @Test
  void passesALongDeadlineAndCancellation() {
    GrpcCall call = new GrpcCall(mesh, "Quiet", "1H", null);
    await().until(() -> server.openStreams.get() == 1);
    assertThat(GrpcHeaders.parseTimeout(lastRequest().get("grpc-timeout").toString()))
        .isBetween(Duration.ofMinutes(59), Duration.ofMinutes(61));

    call.exchange.cancel();

    await().until(() -> server.openStreams.get() == 0);
  }

  @Test
  void callThatMayHaveStartedForbidsARetry() throws Exception {
    HttpHeaders status = new GrpcCall(mesh, "Reset", "", null).status();

    assertThat(status.get("grpc-status")).isEqualTo("14");
    assertThat(status.get("grpc-retry-pushback-ms")).isEqualTo("-1");
    assertThat(server.requests)
        .filteredOn(head -> head.path().toString().endsWith("/Reset"))
        .hasSize(1);
  }

  @Tag("full")
  @Test
  void accessRulesMatchTheMethodInAnySpelling() throws Exception {
    assertThat(new GrpcCall(mesh, "Purge", "", null).status().get("grpc-status")).isEqualTo("7");
    assertThat(new GrpcCall(mesh, "%50urge", "", null).status().get("grpc-status")).isEqualTo("7");
    assertThat(new GrpcCall(mesh, "Echo/x", "", null).status().get("grpc-status")).isEqualTo("12");
  }

  @Tag("full")
  @Test
  void drainEndsAnOpenStreamWithAStatus() throws Exception {
    try (MeshCluster draining =
        MeshCluster.builder().nodes(1).config(CONFIG.formatted(server.port)).start()) {
      GrpcCall call = new GrpcCall(draining, "Quiet", "", subscriber -> {});
      await().until(() -> server.openStreams.get() == 1);

      draining.drain(draining.node(0));

      assertThat(call.status().get("mesh-code")).isEqualTo("MESH-DRAINING");
      assertThat(call.status().get("grpc-retry-pushback-ms")).isEqualTo("-1");
      await().until(() -> server.openStreams.get() == 0);
    }
  }

  @Tag("full")
  @Test
  void idleTimeoutEndsABlockedUploadButNotAQuietStream() throws Exception {
    String config =
        CONFIG.formatted(server.port)
            + "actormesh.ingress { request-timeout = 1 s, idle-timeout = 2 s }";
    try (MeshCluster proxy = MeshCluster.builder().nodes(1).config(config).start()) {
      GrpcCall quiet = new GrpcCall(proxy, "Quiet", "", subscriber -> {});
      await().until(() -> server.openStreams.get() == 1);
      StreamedBody endless =
          subscriber ->
              Source.repeat(ByteString.fromArray(new byte[16_384]))
                  .runWith(
                      Sink.<ByteString>asPublisher(AsPublisher.WITHOUT_FANOUT),
                      proxy.node(0).system())
                  .subscribe(subscriber);

      HttpHeaders status = new GrpcCall(proxy, "Blocked", "", endless).status();

      assertThat(status.get("grpc-status")).isEqualTo("4");
      assertThat(status.get("grpc-message")).contains("idle-timeout");
      assertThat(quiet).isNotDone();
      quiet.exchange.cancel();
    }
    await().until(() -> server.openStreams.get() == 0);
  }

  @Tag("full")
  @Test
  void responseThatIsShorterThanItsContentLengthFails() throws Exception {
    HttpHeaders status = new GrpcCall(mesh, "Short", "", null).status();

    assertThat(status.get("grpc-status")).isEqualTo("14");
  }

  @Tag("release")
  @Test
  void passesTheOfficialInteropCases() throws Exception {
    Prerequisites.require(GrpcInterop.isInstalled(), "gRPC's interop tests");
    int port = UnusedPorts.next();
    String config =
        """
        actormesh.external.interop {
          endpoints = [{ address = "127.0.0.1:%d" }]
          deadline = 1 m
        }
        actormesh.ingress.proxy = [
          { grpc-service = grpc.testing.TestService, service = interop }
          { grpc-service = grpc.testing.UnimplementedService, service = interop }
        ]
        """;
    Path serverLog = ModuleFiles.path("target", "interop-server.log");
    RunningProgram interop = GrpcInterop.startServer(port, serverLog);
    try (MeshCluster proxy =
        MeshCluster.builder().nodes(1).config(config.formatted(port)).start()) {
      interop.awaitOutput("Server started");
      Map<String, String> results =
          GrpcInterop.runClient(
              proxy.node(0).httpPort().orElseThrow(),
              GrpcInterop.CASES,
              ModuleFiles.path("target", "interop-proxy.log"));
      assertThat(results)
          .allSatisfy((name, result) -> assertThat(result).as(name).isEqualTo(GrpcInterop.PASSED));
    } finally {
      interop.kill();
    }
  }

  @Tag("full")
  @Test
  @Execution(ExecutionMode.CONCURRENT)
  void streamEndsIfItsServerIsSilentButNotIfItIsOnlyQuiet() throws Exception {
    // The test waits for more than 20 s, so it runs beside the others with its own server.
    ProxiedGrpcServer ownServer = new ProxiedGrpcServer(loops);
    try (MeshCluster direct =
        MeshCluster.builder().nodes(1).config(CONFIG.formatted(ownServer.port)).start()) {
      try (TcpRelay network = new TcpRelay(ownServer.port, Duration.ZERO);
          MeshCluster proxy =
              MeshCluster.builder().nodes(1).config(CONFIG.formatted(network.port())).start()) {
        GrpcCall quiet = new GrpcCall(direct, "Quiet", "", subscriber -> {});
        GrpcCall lost = new GrpcCall(proxy, "Quiet", "", subscriber -> {});
        await().until(() -> ownServer.openStreams.get() == 2);

        network.silenceOpenConnections();

        await().atMost(Duration.ofMinutes(1)).until(lost::isDone);
        assertThat(lost.status().get("grpc-status")).isEqualTo("14");
        await().during(Duration.ofSeconds(2)).until(() -> !quiet.isDone());
        quiet.exchange.cancel();
      }
      await().until(() -> ownServer.openStreams.get() == 0);
    }
  }
}
