package io.actormesh.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.external.ExternalReply;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.failure.EndpointLost;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.NoRoute;
import io.actormesh.runtime.failure.Phase;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.test.UnusedPorts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the responses, failures and retries of {@link ExternalClient}. */
@Tag("full")
class ExternalClientTest {

  private static final int WARM_UP_REQUESTS = 40;
  private static final Backend ONE = new Backend("one");
  private static final Backend TWO = new Backend("two");
  private static final int RESTARTING_PORT = UnusedPorts.next();
  private static final List<AutoCloseable> SOCKETS = new ArrayList<>();
  private static MeshCluster mesh;

  @BeforeAll
  static void start() throws IOException {
    String config =
        """
        actormesh.external {
          billing.endpoints = [ONE]
          pair.endpoints = [ONE, TWO]
          half.endpoints = [ONE, DOWN_A]
          down.endpoints = [DOWN_A, DOWN_B]
          hanging.endpoints = [HANGING_A, HANGING_B]
          cancelled.endpoints = [ONE, TWO]
          expired.endpoints = [ONE, TWO]
          restarting.endpoints = [{ address = "127.0.0.1:RESTARTING" }]
          hurried { endpoints = [ONE], deadline = 200 ms }
          bounded { endpoints = [ONE], max-in-flight = 1, max-reply = 1 KiB }
          empty.discovery = config
          listed.discovery = config
          greeter.endpoints = [ONE]
        }
        pekko.discovery.config.services {
          empty.endpoints = []
          listed.endpoints = [{ host = "127.0.0.1", port = LISTED }]
        }
        # This setting is meant for the mesh's own services.
        actormesh.services.default.idempotent = on
        """
            .replace("ONE", ONE.endpoint())
            .replace("TWO", TWO.endpoint())
            .replace("DOWN_A", "{ address = \"127.0.0.1:" + UnusedPorts.next() + "\" }")
            .replace("DOWN_B", "{ address = \"127.0.0.1:" + UnusedPorts.next() + "\" }")
            .replace("HANGING_A", "{ address = \"127.0.0.1:" + hangingPort() + "\" }")
            .replace("HANGING_B", "{ address = \"127.0.0.1:" + hangingPort() + "\" }")
            .replace("RESTARTING", Integer.toString(RESTARTING_PORT))
            .replace("LISTED", ONE.address().replace("127.0.0.1:", ""));
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(config)
            .each((node, index) -> node.host(Greeter.CONTRACT, Greeter::create))
            .start();
  }

  @AfterAll
  static void stop() throws Exception {
    ONE.close();
    TWO.close();
    mesh.close();
    for (AutoCloseable socket : SOCKETS) {
      socket.close();
    }
  }

  /** Returns the port of a server whose accept queue is full, so that connecting to it hangs. */
  private static int hangingPort() throws IOException {
    ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    SOCKETS.add(server);
    for (int i = 0; i < 16; i++) {
      Socket socket = new Socket();
      SOCKETS.add(socket);
      try {
        socket.connect(server.getLocalSocketAddress(), 300);
      } catch (SocketTimeoutException full) {
        break;
      }
    }
    return server.getLocalPort();
  }

  @Test
  void returnsErrorStatusAsReplyAndPropagatesTrace() {
    TraceContext trace = TraceContext.root(new Random(1));

    ExternalReply reply =
        join(
            boundTo(Duration.ofSeconds(30), 1, trace)
                .external("billing")
                .send("/missing?a=b", request -> request.POST(BodyPublishers.ofString("pay"))));

    assertThat(reply.status()).isEqualTo(404);
    assertThat(reply.header("X-Trace").orElse("")).contains(trace.traceId());
    assertThat(reply.text()).isEqualTo("POST /missing?a=b pay");
  }

  @Test
  void streamsBodyOfUnknownLength() {
    String body = "x".repeat(1 << 20);
    var publisher =
        BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body.getBytes(UTF_8)));

    ExternalReply reply =
        join(mesh.external("billing").send("/", request -> request.PUT(publisher)));

    assertThat(reply.text()).isEqualTo("PUT / " + body);
  }

  @Test
  void skipsUnreachableAddress() {
    for (int i = 0; i < 20; i++) {
      assertThat(join(post("half", "/")).status()).isEqualTo(200);
    }
  }

  @Test
  void failsAsNotStartedIfNoAddressIsReachable() {
    for (int i = 0; i < 2; i++) {
      MeshFailure failure = failure(get("down", "/"));

      assertThat(failure).isInstanceOf(NoRoute.class);
      assertThat(failure.attempts()).hasSize(2);
      assertThat(failure.started()).isEqualTo(Started.NO);
    }
  }

  @Test
  void callsOnlyAddressAsSoonAsItHasRestarted() {
    assertThat(failure(get("restarting", "/"))).isInstanceOf(NoRoute.class);

    try (Backend restarted = new Backend("new", RESTARTING_PORT)) {
      assertThat(join(get("restarting", "/")).status()).isEqualTo(200);
      assertThat(restarted.requests).hasValue(1);
    }
  }

  @Test
  void retriesPossiblyReceivedRequestOnlyIfMethodIsIdempotentAndParentIsNoRetry() {
    int before = ONE.requests.get() + TWO.requests.get();
    MeshFailure failure = failure(post("pair", "/drop"));
    assertThat(failure).isInstanceOf(EndpointLost.class);
    assertThat(failure.started()).isEqualTo(Started.MAYBE);
    assertThat(ONE.requests.get() + TWO.requests.get()).isEqualTo(before + 1);

    assertThat(failure(get("pair", "/drop")).attempts()).hasSize(2);
    ServiceClients ofRetry = boundTo(Duration.ofSeconds(30), 2, null);
    assertThat(failure(ofRetry.external("pair").send("/drop", HttpRequest.Builder::GET)).attempts())
        .hasSize(1);
  }

  @Test
  void earlierDeadlineApplies() {
    MeshFailure configured = failure(get("hurried", "/slow"));
    assertThat(configured)
        .isInstanceOf(DeadlineExceeded.class)
        .hasMessageContaining("hurried//slow");

    var inherited =
        boundTo(Duration.ofMillis(100), 1, null)
            .external("hurried")
            .send("/slow", HttpRequest.Builder::GET, Duration.ofMinutes(1));
    assertThat(failure(inherited)).isInstanceOf(DeadlineExceeded.class);

    var expired =
        boundTo(Duration.ofMillis(-1), 1, null)
            .external("hurried")
            .send("/", HttpRequest.Builder::GET);
    assertThat(((DeadlineExceeded) failure(expired)).phase()).isEqualTo(Phase.UNSENT);
  }

  @Test
  void timeoutOfRequestLimitsEachAttempt() {
    var reply =
        mesh.external("billing").send("/slow", request -> request.timeout(Duration.ofMillis(100)));

    assertThat(failure(reply)).isInstanceOf(EndpointLost.class);
  }

  @Test
  void retriesPostWhoseTimeoutExpiresWhileConnecting() {
    var reply =
        mesh.external("hanging")
            .send(
                "/",
                request ->
                    request.POST(BodyPublishers.ofString("pay")).timeout(Duration.ofMillis(300)));

    MeshFailure failure = failure(reply);
    assertThat(failure).isInstanceOf(NoRoute.class).hasMessageContaining("request's timeout");
    assertThat(failure.started()).isEqualTo(Started.NO);
    assertThat(failure.attempts()).hasSize(2);
  }

  @Test
  void onlyDeadlineLimitsResponseBody() {
    var reply =
        mesh.external("billing")
            .send(
                "/slow-body",
                request -> request.POST(BodyPublishers.noBody()).timeout(Duration.ofSeconds(1)),
                Duration.ofSeconds(2));

    assertThat(failure(reply)).isInstanceOf(DeadlineExceeded.class);
  }

  @Test
  void doesNotSendRetryAfterDeadline() {
    Runnable exceedDeadline =
        () -> new CompletableFuture<Boolean>().completeOnTimeout(true, 1, TimeUnit.SECONDS).join();
    int before = warmUp("expired");

    var reply =
        mesh.external("expired").send("/drop", beforeRetry(exceedDeadline), Duration.ofSeconds(1));

    MeshFailure failure = failure(reply);
    assertThat(failure).isInstanceOf(DeadlineExceeded.class);
    assertThat(failure.attempts())
        .extracting(attempt -> attempt.started())
        .containsExactly(Started.MAYBE, Started.NO);
    assertThat(ONE.requests.get() + TWO.requests.get()).isEqualTo(before + 1);
  }

  @Test
  void doesNotSendRetryAfterCancellation() {
    var call = new CompletableFuture<CompletableFuture<ExternalReply>>();
    var cancelled = new CompletableFuture<Boolean>();
    int before = warmUp("cancelled");

    call.complete(
        mesh.external("cancelled")
            .send("/drop", beforeRetry(() -> cancelled.complete(call.join().cancel(true)))));

    assertThat(cancelled).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(true);
    assertThat(warmUp("cancelled")).isEqualTo(before + 1 + WARM_UP_REQUESTS);
  }

  /** Opens pooled connections, and returns the total number of requests that the backends got. */
  private static int warmUp(String service) {
    for (int i = 0; i < WARM_UP_REQUESTS; i++) {
      assertThat(join(get(service, "/")).status()).isEqualTo(200);
    }
    return ONE.requests.get() + TWO.requests.get();
  }

  /** Returns a PUT request that runs an action while it is rebuilt for the second attempt. */
  private static UnaryOperator<HttpRequest.Builder> beforeRetry(Runnable action) {
    AtomicInteger attempts = new AtomicInteger();
    return request -> {
      if (attempts.incrementAndGet() == 2) {
        action.run();
      }
      return request.PUT(BodyPublishers.ofString("pay"));
    };
  }

  @Test
  void callsInFlightAndRepliesAreBounded() {
    CompletableFuture<ExternalReply> first = get("bounded", "/slow");

    assertThat(failure(get("bounded", "/")).detail().limit())
        .contains(new LimitReached("external.max-in-flight", 1, false));
    first.cancel(true);

    assertThat(failure(get("bounded", "/large")).code()).isEqualTo(FailureCode.REPLY_TOO_LARGE);
    assertThat(join(get("bounded", "/")).status()).isEqualTo(200);
  }

  @Test
  void usesPekkoDiscoveryMethod() {
    assertThat(join(get("listed", "/")).status()).isEqualTo(200);
    assertThat(failure(get("empty", "/")))
        .isInstanceOf(NoRoute.class)
        .hasMessageContainingAll("(config)", "no addresses");
  }

  @Test
  void rejectsInvalidPath() {
    assertThatThrownBy(() -> get("billing", "invoices"))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(failure(get("billing", "/a b")).code()).isEqualTo(FailureCode.NOT_SERIALIZABLE);
  }

  @Test
  void meshServiceAndExternalServiceMayShareName() {
    assertThat(join(get("greeter", "/")).header("x-name")).contains("one");
    assertThat(
            mesh.client(Greeter.CONTRACT)
                .<Greeter.Greeting>ask(replyTo -> new Greeter.Greet("Ann", replyTo)))
        .succeedsWithin(Duration.ofSeconds(30));
  }

  private static CompletableFuture<ExternalReply> get(String service, String path) {
    return mesh.external(service).send(path, HttpRequest.Builder::GET);
  }

  private static CompletableFuture<ExternalReply> post(String service, String path) {
    return mesh.external(service)
        .send(path, request -> request.POST(BodyPublishers.ofString("pay")));
  }

  /** Returns the clients of a request with the given remaining time and attempt number. */
  private static ServiceClients boundTo(
      Duration remaining, int attempt, @Nullable TraceContext trace) {
    long deadline = Ticker.system().nowNanos() + remaining.toNanos();
    CallContext parent =
        new CallContext(
            "shop",
            "order",
            "test",
            Priority.NORMAL,
            deadline,
            attempt,
            trace,
            null,
            Baggage.EMPTY);
    return mesh.forRequest(MeshRequest.ofContext(parent));
  }

  static ExternalReply join(CompletableFuture<ExternalReply> future) {
    return future.orTimeout(30, TimeUnit.SECONDS).join();
  }

  static MeshFailure failure(CompletableFuture<ExternalReply> future) {
    return (MeshFailure)
        future.handle((done, failure) -> failure).orTimeout(30, TimeUnit.SECONDS).join();
  }
}
