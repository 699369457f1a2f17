package io.actormesh.grpc.server;

import com.sun.net.httpserver.HttpServer;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.RouteContext;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.view.View;
import io.actormesh.test.OpenSsl;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshClusterBuilder;
import io.grpc.CallOptions;
import io.grpc.Server;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * Two clusters with every kind of entry point. The rules under test belong to west, and east calls
 * it.
 */
final class EntryPoints implements AutoCloseable {

  public sealed interface Account {}

  public record Deposit(String id, long cents, ActorRef<Long> replyTo) implements Account {}

  public record Deposited(long cents) {}

  public sealed interface Reports {}

  /** Performs an action, and replies with {@code OK} or the failure. */
  public record Run(String action, ActorRef<String> replyTo) implements Reports {}

  static final String READ_TOKEN = "reader-0123456789";
  static final String WRITE_TOKEN = "writer-0123456789";
  static final ServiceContract<Account> ACCOUNTS = ServiceContract.of("accounts", Account.class);
  private static final ServiceContract<Reports> REPORTS =
      ServiceContract.of("reports", Reports.class);
  private static final Topic<Deposited> NEWS = Topic.of("news", Deposited.class);
  private static final View<Deposited> LATEST =
      View.of("latest", 1, ACCOUNTS, Deposited.class)
          .fold(Deposited.class, (row, event) -> Optional.of(event.value()));

  private static final String COMMON =
      """
      actormesh {
        ingress.auth { required = off, api-keys.keys.ann.environment = ANN_KEY }
        ingress.tls { certificate-file = "%1$s/%2$s.pem", key-file = "%1$s/%2$s.key" }
        remote-clusters.default { authority-file = "%1$s/ca.pem", certificate-file = "%1$s/%2$s.pem", key-file = "%1$s/%2$s.key" }
        services.default.deadline = 30 s
      }
      """;

  private static final String WEST =
      """
      actormesh {
        admin.token-file = "%1$s/tokens"
        ingress.access-log.enabled = on
        remote-clusters.east { client-name = east, exports = [lab] }
        external.default { deadline = 30 s }
        external.billing.endpoints = [{ address = "127.0.0.1:%2$d" }]
        external.cart.endpoints = [{ address = "127.0.0.1:%3$d" }]
        ingress.proxy = [{ prefix = "/billing", service = billing }, { grpc-service = shop.Cart, service = cart }]
      }
      """;

  private static final String EAST =
      """
      actormesh.remote-clusters.west.addresses = ["127.0.0.1:%d"]
      actormesh.services.lab.failover.clusters = [west]
      """;

  final MeshCluster west;
  private final MeshCluster east;
  private final OpenSsl files;
  private final HttpClient http;
  private final LabClient grpc;
  private final HttpServer billing =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  /** A gRPC server without methods, whose status shows that a call has reached it. */
  private final Server cart =
      NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
          .build()
          .start();

  EntryPoints(Path folder, String rules) throws Exception {
    files = OpenSsl.in(folder);
    files.authority("ca");
    for (String name : List.of("east", "west")) {
      files.signed("ca", name, "/CN=" + name, "subjectAltName=IP:127.0.0.1");
    }
    Files.write(
        folder.resolve("tokens"), List.of("r read " + READ_TOKEN, "w write " + WRITE_TOKEN));
    billing.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, -1);
          }
        });
    billing.start();
    west =
        builder(
                "west",
                WEST.formatted(folder, billing.getAddress().getPort(), cart.getPort())
                    + "actormesh {"
                    + rules
                    + "}")
            .each(
                (node, index) ->
                    exposeLab(node)
                        .host(Lab.CONTRACT, new Lab()::create)
                        .host(
                            ACCOUNTS, Placement.keyed("id").storing(Deposited.class), Balance::new)
                        .host(NEWS)
                        .view(LATEST)
                        .hostWith(REPORTS, EntryPoints::reports)
                        .expose(REPORTS)
                        .routes(EntryPoints::routes))
            .start();
    east =
        builder("east", EAST.formatted(west.node(0).httpPort().orElseThrow()))
            .each((node, index) -> exposeLab(node))
            .start();
    http = HttpClient.newBuilder().sslContext(files.trusting("ca.pem")).build();
    grpc =
        new LabClient(
            west.node(0),
            TlsChannelCredentials.newBuilder().trustManager(files.file("ca.pem").toFile()).build());
  }

  private MeshClusterBuilder builder(String name, String config) {
    return MeshCluster.builder()
        .nodes(1)
        .environment(index -> Map.of("ANN_KEY", "a"))
        .config(COMMON.formatted(files.folder(), name) + config);
  }

  private static MeshNodeBuilder exposeLab(MeshNodeBuilder node) {
    return node.expose(
        Lab.CONTRACT, routes -> routes.withDefaultRoutes().get("/echo/{text}", Lab.Echo.class));
  }

  private static Route routes(RouteContext context) {
    return Directives.path(
        PathMatchers.segment("own").slash(PathMatchers.segment()),
        action ->
            context.withRequest(
                request ->
                    Directives.onSuccess(
                        perform(action, context.forRequest(request)),
                        done -> Directives.complete("OK"))));
  }

  private static CompletionStage<?> perform(String action, ServiceClients clients) {
    return switch (action) {
      case "service" ->
          clients.client(Lab.CONTRACT).<String>askWithStatus(replyTo -> new Lab.Echo("x", replyTo));
      case "external" -> clients.external("billing").send("/", HttpRequest.Builder::GET);
      default ->
          CompletableFuture.completedFuture("/")
              .thenComposeAsync(
                  path -> clients.external("billing").send(path, HttpRequest.Builder::GET));
    };
  }

  private static Behavior<Reports> reports(ServiceClients clients) {
    return Behaviors.receive(Reports.class)
        .onMessage(
            Run.class,
            run -> {
              ServiceClients bound = clients.onBehalfOf(run.replyTo());
              CompletionStage<?> result =
                  switch (run.action()) {
                    case "publish" -> bound.publisher(NEWS).publish(new Deposited(1));
                    case "query" -> bound.view(LATEST).get("ann");
                    case "read" -> bound.entities("accounts").events("ann", 0, 1);
                    default -> bound.entities("accounts").erase("ann");
                  };
              var unused =
                  result.whenComplete(
                      (done, failure) ->
                          run.replyTo().tell(failure == null ? "OK" : failure.toString()));
              return Behaviors.same();
            })
        .build();
  }

  /** Sends a request as Ann, and returns {@code OK}, {@code denied} or any other result. */
  String request(String entryPoint) throws Exception {
    return switch (entryPoint) {
      case "Contract route" -> get("/echo/root");
      case "gRPC method" -> echo("root");
      case "Pekko HTTP route that calls a service" -> get("/own/service");
      case "Pekko HTTP route that calls an external service" -> get("/own/external");
      case "HTTP proxy route" -> get("/billing/root");
      case "gRPC proxy route" ->
          call("shop.Cart/AddItem").replaceFirst(".*Method not found.*", "OK");
      case "Call from another cluster" -> send(to(east, "/echo/root"));
      case "Service that publishes to a topic" -> run("publish");
      case "Service that queries a view" -> run("query");
      case "Service that manages entities" -> run("erase");
      case "API description" ->
          String.join(
              ",", new TreeSet<>(List.of(get("/openapi.json"), get("/grpc/lab/v1/lab.proto"))));
      case "gRPC reflection" ->
          result(
              grpc.start(
                      "grpc.reflection.v1.ServerReflection/ServerReflectionInfo",
                      CallOptions.DEFAULT,
                      "x-api-key",
                      "a")
                  .finish());
      case "gRPC health check" -> call("grpc.health.v1.Health/Check");
      default -> throw new IllegalArgumentException(entryPoint);
    };
  }

  String get(String path) throws Exception {
    return send(to(west, path));
  }

  String echo(String text) throws Exception {
    return result(grpc.call("Echo", "text: '" + text + "'", "x-api-key", "a"));
  }

  String run(String action) throws Exception {
    return send(
        to(west, "/reports/run")
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{\"action\":\"" + action + "\"}")));
  }

  String admin(String path, String token) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + west.node(0).adminPort() + path);
    return http.send(
            HttpRequest.newBuilder(uri).header("Authorization", "Bearer " + token).build(),
            BodyHandlers.ofString())
        .body();
  }

  void stopBilling() {
    billing.stop(0);
  }

  private String call(String method) throws Exception {
    return result(
        grpc.start(method, CallOptions.DEFAULT, "x-api-key", "a").send(new byte[0]).finish());
  }

  private static String result(LabClient.Call call) throws Exception {
    return switch (call.code()) {
      case OK -> "OK";
      case PERMISSION_DENIED -> "denied";
      default -> call.status().toString();
    };
  }

  private static HttpRequest.Builder to(MeshCluster cluster, String path) {
    return HttpRequest.newBuilder(
            URI.create("https://127.0.0.1:" + cluster.node(0).httpPort().orElseThrow() + path))
        .header("X-API-Key", "a");
  }

  private String send(HttpRequest.Builder request) throws Exception {
    HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
    boolean failed =
        response.statusCode() != 200
            || (response.uri().getPath().equals("/reports/run")
                && !response.body().equals("\"OK\""));
    if (!failed) {
      return "OK";
    }
    return response.body().matches("(?s).*MESH-(FORBIDDEN|UNAUTHENTICATED).*")
        ? "denied"
        : response.body();
  }

  @Override
  public void close() {
    grpc.close();
    east.close();
    west.close();
    cart.shutdownNow();
    billing.stop(0);
  }

  private static final class Balance extends EventSourcedBehavior<Account, Deposited, Long> {
    Balance(String id) {
      super(PersistenceId.of("accounts", id));
    }

    @Override
    public Long emptyState() {
      return 0L;
    }

    @Override
    public CommandHandler<Account, Deposited, Long> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(
              Deposit.class,
              deposit -> {
                if (deposit.cents() < 0) {
                  throw new IllegalStateException("overdrawn");
                }
                return Effect()
                    .persist(new Deposited(deposit.cents()))
                    .thenReply(deposit.replyTo(), sum -> sum);
              })
          .build();
    }

    @Override
    public EventHandler<Long, Deposited> eventHandler() {
      return (sum, event) -> sum + event.cents();
    }
  }
}
