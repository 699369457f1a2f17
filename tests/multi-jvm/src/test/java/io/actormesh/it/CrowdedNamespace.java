package io.actormesh.it;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** A namespace with the shipped RBAC rules, in which most pods belong to no discovered Service. */
record CrowdedNamespace(ApiServer server, KubernetesClient client) {

  static final String NAME = "crowded";

  /** Environment variables that give a pod a typical size. */
  private static final List<EnvVar> VARIABLES =
      IntStream.range(0, 10).mapToObj(i -> new EnvVar("VARIABLE_" + i, "value", null)).toList();

  /** Creates the namespace and its unrelated pods, and returns the token of the node's account. */
  String create(int unrelatedPods) throws IOException {
    server.kubectl("create", "namespace", NAME);
    Path access = Path.of("../../deploy/kubernetes/access.yaml").toAbsolutePath();
    server.kubectl("apply", "-n", NAME, "-f", access.toString());
    IntStream.range(0, unrelatedPods).parallel().forEach(i -> createPod("batch-" + i));
    return server.kubectl("create", "token", "greeter", "-n", NAME).strip();
  }

  /** Adds an EndpointSlice with new pods. The version of each pod is "of-" and its name. */
  void addPods(String service, String... pods) {
    for (String pod : pods) {
      createPod(pod);
    }
    EndpointSliceBuilder slice =
        new EndpointSliceBuilder()
            .withNewMetadata()
            .withName(pods[0])
            .addToLabels("kubernetes.io/service-name", service)
            .endMetadata()
            .withAddressType("IPv4");
    for (String pod : pods) {
      // The pod's name ends with a number. No connection is made, because nothing calls it.
      String address = "192.0.2." + pod.replaceAll("\\D", "");
      slice
          .addNewEndpoint()
          .withAddresses(address)
          .withNewTargetRef()
          .withKind("Pod")
          .withName(pod)
          .endTargetRef()
          .endEndpoint();
    }
    client.resource(slice.build()).inNamespace(NAME).create();
  }

  private void createPod(String name) {
    client
        .resource(
            new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withLabels(Map.of("version", "of-" + name))
                .endMetadata()
                .withNewSpec()
                .withServiceAccountName("greeter")
                .addNewContainer()
                .withName("main")
                .withImage("main")
                .withEnv(VARIABLES)
                .endContainer()
                .endSpec()
                .build())
        .inNamespace(NAME)
        .create();
  }

  /** The lists of pods that the API server has sent. */
  record PodLists(long requests, long bytes) {}

  /** Returns the totals since the start of the API server, from its metrics. */
  PodLists podLists() throws IOException {
    List<String> lines =
        server
            .kubectl("get", "--raw", "/metrics")
            .lines()
            .filter(line -> line.contains("resource=\"pods\"") && line.contains("verb=\"LIST\""))
            .toList();
    return new PodLists(
        sum(lines, "apiserver_response_sizes_count"), sum(lines, "apiserver_response_sizes_sum"));
  }

  private static long sum(List<String> lines, String metric) {
    return lines.stream()
        .filter(line -> line.startsWith(metric))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }
}
