package io.actormesh.runtime.ingress.cluster;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.RemoteClusterSettings;
import io.actormesh.runtime.host.dispatch.HostDispatchers;
import io.actormesh.runtime.ingress.connection.RequestClient;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.Responses;
import io.actormesh.runtime.ingress.request.AttachedRoute;
import io.actormesh.runtime.ingress.request.IngressContext;
import io.actormesh.runtime.ingress.request.IngressExtension;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.request.RouteMatcher;
import io.actormesh.runtime.remote.ClusterProtocol;
import io.actormesh.runtime.remote.ExportState;
import io.actormesh.runtime.stream.StreamRunner;
import io.actormesh.runtime.telemetry.NodeWarning;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** The extension of the ingress that serves the calls and health checks of other clusters. */
public final class ClusterIngress implements IngressExtension {

  static final RawHeader VERSION = RawHeader.create(ClusterProtocol.VERSION_HEADER, "1");

  private final Exports exports;
  private final TrustedClusters trusted;
  private final AtomicBoolean watching = new AtomicBoolean();
  private volatile boolean draining;

  /** Loads the certificate authorities of the remote clusters. */
  public ClusterIngress(Exports exports, InstantSource clock, Ticker ticker) {
    this.exports = exports;
    this.trusted = new TrustedClusters(exports.clusters(), clock, ticker);
  }

  @Override
  public RouteMatcher start(IngressContext context) {
    if (watching.compareAndSet(false, true)) {
      trusted.watch(context.system());
    }
    ExportedOperations operations = new ExportedOperations(exports, context.wiring());
    ClusterCallRoute calls = new ClusterCallRoute(trusted, operations);
    ClusterStreamRoute streams =
        new ClusterStreamRoute(
            trusted,
            operations,
            new StreamRunner(context.system(), HostDispatchers.POOL),
            context.settings().requests().maxBody());
    return new RouteMatcher() {
      @Override
      public @Nullable AttachedRoute match(RequestExchange exchange, String path) {
        if (exchange.request.method() != HttpMethods.POST) {
          return null;
        }
        if (path.equals(ClusterProtocol.STREAM_PATH)) {
          return streams;
        }
        return path.equals(ClusterProtocol.CALL_PATH) ? calls : null;
      }

      @Override
      public void onDrain() {
        draining = true;
      }
    };
  }

  /** Returns the authorities that the ingress names when it requests a client certificate. */
  public List<X509Certificate> clientAuthorities() {
    return trusted.authorities();
  }

  /** Returns the expiry times of the CAs of the remote clusters, by purpose. */
  public Map<String, Supplier<Optional<Instant>>> authorityExpiries() {
    return trusted.authorityExpiries();
  }

  /** Returns warnings about the certificate authorities of the remote clusters. */
  public List<NodeWarning> warnings() {
    return trusted.warnings();
  }

  /**
   * Returns a handler that answers health checks and delegates all other requests. Health checks
   * take no concurrency permit and are not logged or traced, because each remote node sends four
   * per second.
   */
  public Function<HttpRequest, CompletionStage<HttpResponse>> withHealthChecks(
      Function<HttpRequest, CompletionStage<HttpResponse>> handler) {
    return request ->
        isHealthCheck(request)
            ? CompletableFuture.completedFuture(health(request))
            : handler.apply(request);
  }

  private static boolean isHealthCheck(HttpRequest request) {
    return request.method() == HttpMethods.GET
        && request.entity().isKnownEmpty()
        && request.getUri().getPathString().equals(ClusterProtocol.HEALTH_PATH);
  }

  private HttpResponse health(HttpRequest request) {
    RemoteClusterSettings cluster;
    try {
      cluster =
          trusted.identify(request.getAttribute(RequestClient.KEY).orElseThrow().tlsSession());
    } catch (InvalidRequestException untrusted) {
      return Responses.problem(untrusted.problem(), "none");
    }
    Map<String, ExportState> states = new TreeMap<>();
    for (String service : cluster.exports()) {
      if (exports.contracts().containsKey(service)) {
        ExportState state = exports.states().apply(service);
        states.put(service, draining && state == ExportState.READY ? ExportState.DRAINING : state);
      }
    }
    return ok(ExportState.format(states).getBytes(StandardCharsets.UTF_8));
  }

  static HttpResponse ok(byte[] body) {
    return HttpResponse.create()
        .addHeader(VERSION)
        .withEntity(ContentTypes.APPLICATION_OCTET_STREAM, ByteString.fromArrayUnsafe(body));
  }
}
