package io.actormesh.benchmarks.cluster;

import io.actormesh.benchmarks.calls.ProcessMeter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A running {@link ClusterNode}. */
record NodeProcess(Process process, int clusterPort, int httpPort, int adminPort) {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Duration TIMEOUT = Duration.ofSeconds(70);

  long pid() {
    return process.pid();
  }

  /** Calls a service through this node's ingress. */
  CompletableFuture<HttpResponse<String>> call(String service, int id) {
    return send("POST", httpPort, "/" + service + "/" + id, "");
  }

  CompletableFuture<HttpResponse<String>> admin(String method, String path, String body) {
    return send(method, adminPort, path, body);
  }

  /** Returns whether the node is ready. A node that was removed has closed its admin port. */
  boolean isReady() {
    return admin("GET", "/health/ready", "")
        .handle((response, failure) -> response != null && response.statusCode() == 200)
        .join();
  }

  /** Returns the number of reachable and unreachable members that this node knows. */
  int members() {
    return (int)
        admin("GET", "/metrics", "")
            .join()
            .body()
            .lines()
            .filter(line -> line.startsWith("mesh_cluster_members{"))
            .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
            .sum();
  }

  private static CompletableFuture<HttpResponse<String>> send(
      String method, int port, String path, String body) {
    return HTTP.sendAsync(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .timeout(TIMEOUT)
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Returns the resident memory in MiB, including the pages that the nodes share. */
  double residentMebibytes() {
    return ProcessMeter.residentMebibytes(pid());
  }
}
