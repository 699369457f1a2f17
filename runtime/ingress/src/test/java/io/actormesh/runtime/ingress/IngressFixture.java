package io.actormesh.runtime.ingress;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.HttpOptions;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.http.TlsSettings;
import io.actormesh.runtime.ingress.connection.ConnectionLimits;
import io.actormesh.runtime.ingress.request.ApiDeclarations;
import io.actormesh.runtime.ingress.request.ApiSettings;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.actormesh.runtime.ingress.request.IngressWiring;
import io.actormesh.runtime.ingress.request.PropagatedNames;
import io.actormesh.runtime.ingress.request.RequestRecords;
import io.actormesh.runtime.ingress.server.Ingress;
import io.actormesh.runtime.ingress.stream.StreamSettings;
import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.runtime.policy.SessionPolicy;
import io.actormesh.runtime.time.Timers;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.server.Route;
import org.jspecify.annotations.Nullable;

/**
 * A real ingress that listens on an ephemeral loopback port and forwards calls to a {@link
 * FakeGateway}.
 */
public final class IngressFixture implements AutoCloseable {

  static final String TRACE_PARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

  public static final HttpOptions HTTP = parseSettings("", Map.of()).http();

  public final ActorSystem<Void> system =
      ActorSystem.create(
          Behaviors.empty(),
          "ingress-test",
          ConfigFactory.parseString("pekko.http.server.transparent-head-requests = on")
              .withFallback(ConfigFactory.load()));
  private final LinkLoops loops = LinkLoops.start("ingress-test", 0);
  public final FakeGateway gateway = new FakeGateway();
  public final RecordingObserver observer = new RecordingObserver();
  final IngressWiring wiring;

  /** The time by which the ingress's wall clock is ahead. */
  volatile Duration clockOffset = Duration.ZERO;

  /** The time by which the ingress's monotonic clock is ahead. */
  volatile Duration tickerOffset = Duration.ZERO;

  public final Ingress ingress;
  public final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  public IngressFixture(IngressSettings settings) throws Exception {
    this(settings, Shop.EXPOSED);
  }

  public IngressFixture(IngressSettings settings, ExposedService<?> service) throws Exception {
    this(settings, service, null);
  }

  public IngressFixture(
      IngressSettings settings, ExposedService<?> service, @Nullable RequestRecords records)
      throws Exception {
    this(settings, service, records, List.of());
  }

  IngressFixture(
      IngressSettings settings,
      ExposedService<?> service,
      @Nullable RequestRecords records,
      List<Route> applicationRoutes)
      throws Exception {
    this(settings, service, records, applicationRoutes, null);
  }

  IngressFixture(
      IngressSettings settings,
      ExposedService<?> service,
      @Nullable RequestRecords records,
      List<Route> applicationRoutes,
      @Nullable Function<HttpHeaders, CompletionStage<Optional<HttpCaller>>> authenticator)
      throws Exception {
    wiring =
        new IngressWiring(
            loops,
            "node-1",
            gateway,
            observer,
            new OffsetTimers(),
            () -> Instant.now().plus(clockOffset),
            (RandomGenerator) () -> ThreadLocalRandom.current().nextLong(),
            () -> new PropagatedNames(Set.of("x-tenant"), Set.of(), ""),
            any -> SessionPolicy.NONE,
            (authorization, write) ->
                CompletableFuture.completedFuture(authorization.equals("Bearer admin")),
            records,
            authenticator,
            null,
            ApiDeclarations.NONE);
    ingress =
        Ingress.start(system, settings, List.of(service), applicationRoutes, wiring)
            .toCompletableFuture()
            .get(20, SECONDS);
  }

  public static IngressSettings settings() {
    return settings(false);
  }

  public static IngressSettings settings(boolean http2) {
    return settings(http2, 1000);
  }

  public static IngressSettings settings(boolean http2, int maxBody) {
    return settings(http2, maxBody, Optional.empty());
  }

  static IngressSettings withTls(TlsSettings tls) {
    return settings(true, 1000, Optional.of(tls));
  }

  private static IngressSettings settings(boolean http2, int maxBody, Optional<TlsSettings> tls) {
    return new IngressSettings(
        new IngressSettings.Listener("127.0.0.1", 0, http2, tls),
        new IngressSettings.Requests(
            100,
            maxBody,
            Duration.ofSeconds(10),
            Duration.ofSeconds(35),
            Duration.ofSeconds(30),
            false),
        new ConnectionLimits(1000, Duration.ofSeconds(15), Duration.ofSeconds(40), 16 * 1024),
        new IngressSettings.Drain(Duration.ofMillis(200), Duration.ofSeconds(10)),
        streams(),
        IngressSecurity.OFF,
        api(),
        HTTP);
  }

  /**
   * Returns the default test settings, combined with the security and HTTP options from a HOCON
   * fragment that is relative to {@code actormesh.ingress}.
   */
  public static IngressSettings withConfig(String hocon) {
    return withConfig(hocon, Map.of());
  }

  public static IngressSettings withConfig(String hocon, Map<String, String> environment) {
    // Most tests use HTTP/1.1, so HTTP/2 is enabled only if the fragment enables it explicitly.
    IngressSettings s = settings(hocon.contains("http2 = on"));
    NodeSettings.Ingress parsed = parseSettings(hocon, environment);
    return new IngressSettings(
        s.listener(),
        s.requests(),
        s.connections(),
        s.drain(),
        s.stream(),
        parsed.security(),
        api(),
        parsed.http());
  }

  /** Returns the bytes that requests have reserved for their bodies. */
  long reservedForBodies() {
    return ingress.memoryBudgets().get(0).get().used();
  }

  private static NodeSettings.Ingress parseSettings(String hocon, Map<String, String> environment) {
    Config config =
        ConfigFactory.parseString("actormesh.ingress { " + hocon + " }")
            .withFallback(ConfigFactory.parseResources("reference.conf"))
            .resolve();
    return NodeSettings.load(config, environment).ingress();
  }

  static ApiSettings api() {
    return new ApiSettings(true, true, "shop", "1.2.3", "/");
  }

  public static IngressSettings settings(StreamSettings streams, boolean http2) {
    IngressSettings s = settings(http2);
    return new IngressSettings(
        s.listener(),
        s.requests(),
        s.connections(),
        s.drain(),
        streams,
        s.security(),
        s.api(),
        HTTP);
  }

  public static StreamSettings streams() {
    return new StreamSettings(
        100,
        Duration.ofSeconds(10),
        Duration.ofSeconds(2),
        1000,
        Duration.ofSeconds(30),
        Duration.ofSeconds(20),
        Duration.ofSeconds(10));
  }

  public URI uri(String path) {
    return URI.create("http://127.0.0.1:" + ingress.port() + path);
  }

  public HttpRequest.Builder post(String path, String json) {
    return HttpRequest.newBuilder(uri(path))
        .timeout(Duration.ofSeconds(20))
        .header("Content-Type", "application/json")
        .header("X-Request-Id", "r1")
        .POST(BodyPublishers.ofString(json));
  }

  public HttpRequest.Builder request(String method, String path) {
    return HttpRequest.newBuilder(uri(path))
        .timeout(Duration.ofSeconds(20))
        .header("X-Request-Id", "r1")
        .method(method, BodyPublishers.noBody());
  }

  public HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return client.send(request.build(), BodyHandlers.ofString());
  }

  @Override
  public void close() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
    loops.shutdown(Duration.ofSeconds(1)).toCompletableFuture().join();
  }

  private final class OffsetTimers implements Timers {
    @Override
    public long nowNanos() {
      return Timers.system().nowNanos() + tickerOffset.toNanos();
    }

    @Override
    public Timer schedule(Duration delay, Runnable task) {
      return Timers.system().schedule(delay, task);
    }
  }
}
