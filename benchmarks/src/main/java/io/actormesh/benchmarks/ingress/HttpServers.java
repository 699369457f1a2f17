package io.actormesh.benchmarks.ingress;

import com.typesafe.config.ConfigFactory;
import io.actormesh.benchmarks.calls.BenchConfig;
import io.actormesh.benchmarks.calls.Echo;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.ServerBinding;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.japi.function.Function;

/**
 * The main class of an HTTP server JVM. It prints {@code ready} followed by its ports, and exits
 * when its parent process exits. The argument selects the server:
 *
 * <ul>
 *   <li>{@code local}: an ingress with service instances on the same node
 *   <li>{@code remote}: an ingress without service instances
 *   <li>{@code bare}: plain Pekko HTTP on three ports. The second port adds a unique header to each
 *       response, and the third completes responses on another thread.
 *   <li>{@code cluster}: plain Pekko HTTP in a single-node Pekko cluster
 *   <li>{@code proxy <port> <routes>}: an ingress whose routes forward to a local port
 * </ul>
 */
public final class HttpServers {

  private HttpServers() {}

  public static void main(String[] arguments) throws Exception {
    System.out.println(
        "ready "
            + (arguments[0].equals("proxy")
                ? proxy(arguments[1], Integer.parseInt(arguments[2]))
                : start(arguments[0])));
    awaitParentExit();
    System.exit(0);
  }

  private static void awaitParentExit() throws IOException {
    while (System.in.read() >= 0) {}
  }

  private static String start(String kind) throws Exception {
    return switch (kind) {
      case "bare" -> bare();
      case "cluster" -> cluster();
      case "local" -> ports(ingress().host(Echo.CONTRACT, Echo::create).start());
      case "remote" -> ports(ingress().start());
      default -> throw new IllegalArgumentException(kind);
    };
  }

  private static MeshNodeBuilder ingress() {
    return MeshNode.builder()
        .config(BenchConfig.mesh())
        .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "0", "MESH_ADMIN_PORT", "0"))
        .expose(Echo.CONTRACT, http -> http.get("/echo", Echo.Say.class));
  }

  private static String proxy(String upstreamPort, int count) {
    // The other prefixes are longer, so a search in the order of precedence would try them first.
    String others =
        IntStream.range(1, count)
            .mapToObj(i -> ", { prefix = \"/service-" + i + "\", service = echo }")
            .collect(Collectors.joining());
    String routes =
        """
        actormesh.external.echo.endpoints = [{ address = "127.0.0.1:%s" }]
        actormesh.ingress.proxy = [{ prefix = "/", service = echo }%s]
        """;
    return ports(
        MeshNode.builder()
            .config(
                ConfigFactory.parseString(routes.formatted(upstreamPort, others))
                    .withFallback(BenchConfig.mesh()))
            .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "0", "MESH_ADMIN_PORT", "0"))
            .start());
  }

  private static String ports(MeshNode node) {
    return node.httpPort().getAsInt() + " " + node.clusterPort();
  }

  /**
   * Starts Pekko HTTP with default settings and HTTP/2 enabled. It returns a constant response of
   * the same length as the echo service's.
   */
  private static String bare() throws Exception {
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "bare",
            ConfigFactory.parseString("pekko { loglevel = WARNING, http.server.enable-http2 = on }")
                .withFallback(ConfigFactory.load()));
    byte[] body =
        ("{\"text\":\"" + Echo.TEXT + "\",\"number\":7}").getBytes(StandardCharsets.UTF_8);
    HttpResponse constant = HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, body);
    Executor executor = new ForkJoinPool(Runtime.getRuntime().availableProcessors());
    return bind(system, request -> CompletableFuture.completedFuture(constant))
        + " "
        + bind(system, request -> CompletableFuture.completedFuture(withRequestId(constant)))
        + " "
        + bind(system, request -> CompletableFuture.supplyAsync(() -> constant, executor));
  }

  /**
   * Starts a single-node Pekko cluster with an HTTP server, and returns the HTTP port once the node
   * is up.
   */
  private static String cluster() throws Exception {
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "raw",
            ConfigFactory.parseString("pekko.cluster.seed-nodes = []")
                .withFallback(BenchConfig.pekko(0, 0)));
    Cluster cluster = Cluster.get(system);
    CompletableFuture<Object> up = new CompletableFuture<>();
    org.apache.pekko.cluster.Cluster.get(system.classicSystem())
        .registerOnMemberUp(() -> up.complete("up"));
    cluster.manager().tell(Join.create(cluster.selfMember().address()));
    up.get();
    return Integer.toString(
        bind(system, request -> CompletableFuture.completedFuture(HttpResponse.create())));
  }

  private static HttpResponse withRequestId(HttpResponse response) {
    String id = Long.toHexString(ThreadLocalRandom.current().nextLong());
    return response.addHeader(RawHeader.create("X-Request-Id", id));
  }

  private static int bind(
      ActorSystem<?> system, Function<HttpRequest, CompletionStage<HttpResponse>> handler)
      throws Exception {
    ServerBinding binding =
        Http.get(system).newServerAt("127.0.0.1", 0).bind(handler).toCompletableFuture().get();
    return binding.localAddress().getPort();
  }
}
