package io.actormesh.it.pods;

import static io.actormesh.it.pods.Namespace.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.RunningProgram;
import java.util.List;

/** Requests to the stateless route through a Service, on persistent and on new connections. */
final class Traffic {

  private Traffic() {}

  /** Runs an action under traffic, asserts that no request failed, and returns their number. */
  static int during(KubernetesCluster cluster, String serviceAddress, Runnable action) {
    String url = "http://" + serviceAddress + "/echo/";
    // kube-proxy adds the endpoints shortly after the pods have become ready.
    eventually("the Service")
        .until(() -> cluster.program("curl", "--fail", "--max-time", "5", url + 0).succeeds());
    try (RunningProgram persistent = client(cluster, url, "keep-alive");
        RunningProgram reconnecting = client(cluster, url, "close")) {
      awaitMoreResponses(persistent, reconnecting);
      action.run();
      awaitMoreResponses(persistent, reconnecting);
      List<String> responses = responses(persistent);
      List<String> others = responses(reconnecting);
      assertThat(responses).filteredOn(Traffic::isFailure).as("Persistent connections").isEmpty();
      assertThat(others).filteredOn(Traffic::isFailure).as("New connections").isEmpty();
      return responses.size() + others.size();
    }
  }

  private static RunningProgram client(KubernetesCluster cluster, String url, String connection) {
    return cluster
        .program("curl", "--silent", "--rate", "20/s", "--max-time", "30", "--output", "/dev/null")
        .arguments("--header", "Connection: " + connection)
        // Unlike standard output, standard error is not buffered.
        .arguments("--write-out", "%{stderr}%{http_code} %{url} %{errormsg}\n", url + "[1-100000]")
        .start();
  }

  /** Waits for further responses, so that a request that hangs has failed by then. */
  private static void awaitMoreResponses(RunningProgram... clients) {
    for (RunningProgram client : clients) {
      int before = responses(client).size();
      eventually("further responses").until(() -> responses(client).size() > before);
    }
  }

  /** Returns the complete lines of a client's output. */
  private static List<String> responses(RunningProgram client) {
    String output = client.output();
    return output.substring(0, output.lastIndexOf('\n') + 1).lines().toList();
  }

  private static boolean isFailure(String response) {
    return !response.matches("200 \\S+ ");
  }
}
