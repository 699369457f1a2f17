package io.actormesh.it.durable;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Bank;
import io.actormesh.test.NodeNetwork;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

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
  private final Map<Integer, Process> processes = new ConcurrentHashMap<>();

  /** The nodes that are ready, and that no fault has been aimed at. */
  final List<Integer> healthy = new CopyOnWriteArrayList<>();

  private int started;

  ArbiterMesh(NodeNetwork network, Path folder, String url) {
    this.network = network;
    this.folder = folder;
    this.url = url;
  }

  /** Starts nodes together, and waits until they are ready. */
  void start(List<Integer> nodes) throws IOException {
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

  private Process launch(int node) throws IOException {
    String name = "n" + node + "-" + ++started;
    List<String> command = new ArrayList<>(NodeNetwork.inNamespace(node));
    command.addAll(
        java(
            "-Dactormesh.warm-up=0s",
            "-Dactormesh.services.default.access.default=allow",
            "-Dactormesh.admin.tls=off",
            "-Dactormesh.admin.read=open",
            "-Dactormesh.state.create-tables=on",
            Bank.class.getName()));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(name + ".log").toFile());
    builder.environment().keySet().removeIf(variable -> variable.startsWith("MESH_"));
    builder
        .environment()
        .putAll(
            Map.of(
                "MESH_NODE",
                name,
                "MESH_PROFILE",
                "prod",
                "MESH_HOST",
                NodeNetwork.address(node),
                "MESH_PORT",
                "7355",
                "MESH_HTTP_PORT",
                "8080",
                "MESH_ADMIN_PORT",
                "7626",
                "MESH_ARBITER",
                "postgresql",
                "MESH_STATE_URL",
                url,
                "MESH_STATE_USER",
                "app"));
    return builder.start();
  }

  static List<String> java(String... arguments) {
    return Stream.concat(
            Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx400m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path")),
            Stream.of(arguments))
        .toList();
  }

  private Process process(int node) {
    return requireNonNull(processes.get(node));
  }

  void signal(String signal, int node) throws IOException, InterruptedException {
    healthy.remove(Integer.valueOf(node));
    assertThat(
            new ProcessBuilder("sh", "-c", "kill -" + signal + " " + process(node).pid())
                .start()
                .waitFor())
        .isZero();
  }

  int awaitExit(int node) throws InterruptedException {
    assertThat(process(node).waitFor(2, TimeUnit.MINUTES)).as("node %d exits", node).isTrue();
    return process(node).exitValue();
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
