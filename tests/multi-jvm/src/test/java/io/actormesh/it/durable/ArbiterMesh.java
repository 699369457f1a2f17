package io.actormesh.it.durable;

import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Bank;
import io.actormesh.it.PublicMesh;
import io.actormesh.test.NodeNetwork;
import io.actormesh.test.RunningProgram;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Nodes of the {@link Bank} in network namespaces, with the {@code prod} profile and no discovery
 * but the arbiter. Each process gets a new name and an empty directory.
 */
final class ArbiterMesh {

  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(1))
          .build();

  final NodeNetwork network;
  private final Path folder;
  private final String url;
  private final Map<Integer, RunningProgram> processes = new ConcurrentHashMap<>();

  /** The nodes that are ready, and that no fault has been aimed at. */
  final List<Integer> healthy = new CopyOnWriteArrayList<>();

  private int started;

  ArbiterMesh(NodeNetwork network, Path folder, String url) {
    this.network = network;
    this.folder = folder;
    this.url = url;
  }

  /** Starts nodes together, and waits until they are ready. */
  void start(List<Integer> nodes) {
    for (int node : nodes) {
      processes.put(node, launch(node));
    }
    for (int node : nodes) {
      await("node " + node + " is ready")
          .atMost(Duration.ofMinutes(3))
          .failFast(() -> !process(node).isAlive())
          .until(() -> admin(node, "/health/ready").isPresent());
      healthy.add(node);
    }
  }

  private RunningProgram launch(int node) {
    String name = "n" + node + "-" + ++started;
    return Namespaces.java()
        .arguments("-Dactormesh.warm-up=0s", "-Dactormesh.services.default.access.default=allow")
        .arguments("-Dactormesh.admin.tls=off", "-Dactormesh.admin.read=open")
        .arguments(PublicMesh.ALLOW_ANYONE)
        .arguments("-Dactormesh.state.create-tables=on", Bank.class.getName())
        .prefix(NodeNetwork.inNamespace(node))
        .in(folder)
        .log(folder.resolve(name + ".log"))
        .withoutEnv("MESH_")
        .env("MESH_NODE", name)
        .env("MESH_PROFILE", "prod")
        .env("MESH_SECRET", PublicMesh.SECRET)
        .env("MESH_HOST", NodeNetwork.address(node))
        .env("MESH_PORT", "7355")
        .env("MESH_HTTP_PORT", "8080")
        .env("MESH_ADMIN_PORT", "7626")
        .env("MESH_ARBITER", "postgresql")
        .env("MESH_STATE_URL", url)
        .env("MESH_STATE_USER", "app")
        .start();
  }

  private RunningProgram process(int node) {
    return requireNonNull(processes.get(node));
  }

  void signal(String signal, int node) {
    healthy.remove(Integer.valueOf(node));
    process(node).signal(signal);
  }

  int awaitExit(int node) {
    return process(node).awaitExit().exitCode();
  }

  /** Waits until each healthy node could continue the mesh alone. */
  void awaitVoters() {
    await("all nodes are voters")
        .atMost(Duration.ofMinutes(2))
        .until(
            () ->
                healthy.stream()
                    .allMatch(
                        node ->
                            admin(node, "/metrics")
                                .orElse("")
                                .lines()
                                .anyMatch(line -> line.matches("mesh_cluster_arbiter_up.* 1.*"))));
  }

  static Optional<String> admin(int node, String path) {
    return send(HttpRequest.newBuilder(uri(node, 7626, path)));
  }

  /** Returns the body of the response, if the request is known to have taken effect. */
  static Optional<String> post(int node, String path, String json, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri(node, 8080, path))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json));
    return send(headers.length == 0 ? request : request.headers(headers));
  }

  private static boolean tookEffect(HttpResponse<String> response) {
    // A repeat gets this error if its node died between the commit and the storing of the reply.
    boolean replyLost = response.body().contains("MESH-REPLY-LOST");
    if (response.statusCode() / 100 == 4) {
      System.out.println(response.uri() + " " + response.body());
    }
    return replyLost || response.statusCode() / 100 == 2;
  }

  private static URI uri(int node, int port, String path) {
    return URI.create("http://" + NodeNetwork.address(node) + ":" + port + path);
  }

  private static Optional<String> send(HttpRequest.Builder request) {
    return HTTP.sendAsync(
            request.timeout(Duration.ofSeconds(15)).build(), HttpResponse.BodyHandlers.ofString())
        .handle(
            (response, failure) ->
                Optional.ofNullable(response)
                    .filter(ArbiterMesh::tookEffect)
                    .map(HttpResponse::body))
        .join();
  }
}
