package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.test.UnusedPorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A process of the black-box suite, which is observed only through HTTP, its log and its exit code.
 */
record ProbeNode(Launcher launcher, Application process, int clusterPort, int port, int adminPort)
    implements AutoCloseable {

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Starts a process without waiting for it. */
  static ProbeNode launch(
      Launcher launcher, List<String> arguments, Path folder, Map<String, String> variables) {
    int cluster = UnusedPorts.next();
    int port = UnusedPorts.next();
    int admin = UnusedPorts.next();
    Map<String, String> all = new HashMap<>(launcher.port(port));
    all.put("MESH_PORT", Integer.toString(cluster));
    all.put("MESH_ADMIN_PORT", Integer.toString(admin));
    all.put("MESH_NODE", "node-" + cluster);
    all.putAll(variables);
    return new ProbeNode(
        launcher,
        Application.java(folder.resolve("node-" + cluster + ".log"), all, arguments),
        cluster,
        port,
        admin);
  }

  String name() {
    return "node-" + clusterPort;
  }

  /** Waits until the readiness probe first succeeds. */
  @CanIgnoreReturnValue
  ProbeNode awaitReady() {
    try {
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(50))
          .failFast(() -> assertThat(process.isAlive()).as(process::output).isTrue())
          .until(this::isReady);
      return this;
    } catch (RuntimeException | AssertionError failure) {
      close();
      throw failure;
    }
  }

  boolean isReady() {
    return admin("GET", "/health/ready").startsWith("200");
  }

  /** Returns the status and the body of a request to the admin port. */
  String admin(String method, String path, String... headers) {
    return send(method, adminPort, path, headers).join();
  }

  /** Returns the status and the body of a request by a user, or by an anonymous client for "". */
  CompletableFuture<String> post(String path, String user) {
    return user.isEmpty()
        ? send(
            "POST",
            port,
            path,
            "Mesh-Identity",
            "bob",
            "X-Forwarded-User",
            "bob",
            "baggage",
            "identity=bob")
        : send("POST", port, path, launcher.credentials(user));
  }

  private static CompletableFuture<String> send(
      String method, int port, String path, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .timeout(TIMEOUT)
            .method(method, HttpRequest.BodyPublishers.noBody());
    return CLIENT
        .sendAsync(
            (headers.length == 0 ? request : request.headers(headers)).build(),
            HttpResponse.BodyHandlers.ofString())
        .handle(
            (response, failure) ->
                failure == null
                    ? response.statusCode() + " " + response.body()
                    : failure.toString());
  }

  @Override
  public void close() {
    System.out.println("The log of " + name() + ":\n" + process.output());
    process.close();
  }
}
