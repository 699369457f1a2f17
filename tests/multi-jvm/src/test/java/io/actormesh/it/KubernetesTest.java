package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes in separate JVMs that discover each other as pods of the recommended Deployment. */
@JvmMeshTest(ProbeNode.class)
@Tag("full")
@StartsJvms
class KubernetesTest {

  @TempDir Path folder;
  private KubernetesApi api;
  private PodTemplateSpec template;

  @BeforeEach
  void start() throws Exception {
    api = new KubernetesApi(folder);
    template = Manifests.read().only(Deployment.class).getSpec().getTemplate();
  }

  @AfterEach
  void stop() {
    api.close();
  }

  @Test
  void concurrentlyStartedPodsFormOneMeshAndInheritPodLabels(JvmMesh mesh) throws IOException {
    formMesh(mesh, 3);
  }

  @Tag("soak")
  @RepeatedTest(20)
  void concurrentlyStartedPodsAlwaysFormOneMesh(JvmMesh mesh) throws IOException {
    long startNanos = System.nanoTime();
    formMesh(mesh, 5);
    FormationTimes.print("Kubernetes, in separate JVMs", startNanos);
  }

  @Test
  void podWithRejectedTokenExitsAndLogsReason(JvmMesh mesh) throws IOException {
    Files.writeString(folder.resolve("token"), "another");
    Path labels = Files.writeString(folder.resolve("labels"), downwardApiLabels());

    JvmNode node =
        podNode(mesh, "pod", labels, 3).jvm("-Dactormesh.discovery.join-timeout=3s").launch();

    assertThat(node.awaitEnd(Duration.ofSeconds(60))).isEqualTo(1);
    assertThat(node.log()).contains("kubernetes", "greeter", "401");
    assertThat(api.rejected()).isNotEmpty();
  }

  private void formMesh(JvmMesh mesh, int size) throws IOException {
    Path labels = Files.writeString(folder.resolve("labels"), downwardApiLabels());
    List<JvmNodeBuilder> pods =
        IntStream.range(0, size).mapToObj(i -> podNode(mesh, "pod-" + i, labels, size)).toList();

    List<JvmNode> nodes = mesh.start(pods);

    assertThat(api.rejected()).isEmpty();
    for (JvmNode node : nodes) {
      await().atMost(Duration.ofSeconds(20)).until(() -> members(node).size() == size);
    }
    JsonNode first = members(nodes.get(0)).get(0);
    assertThat(first.path("version").asText()).isEqualTo("1.0.0");
    assertThat(first.path("labels").path("app").asText()).isEqualTo("greeter");
  }

  private JvmNodeBuilder podNode(JvmMesh mesh, String name, Path labels, int size) {
    JvmNodeBuilder node = mesh.node(name).env("MESH_SEEDS", "").env("MESH_SERVICES", "probe");
    api.environment().forEach(node::env);
    api.jvmOptions().forEach(node::jvm);
    String discovery = "-Dactormesh.discovery.";
    node.jvm("-Dconfig.resource=it.conf", "-Dactormesh.node.labels-file=" + labels)
        .jvm(discovery + "method=kubernetes", discovery + "name=greeter")
        .jvm(discovery + "port-name=contact", discovery + "required-nodes=" + size)
        .jvm(discovery + "stable-margin=1s")
        // No node fails in this test, but five JVMs that start concurrently on two cores can be
        // unresponsive for several seconds.
        .jvm("-Dactormesh.cluster.failure-detector.acceptable-pause=60s");
    api.add(pod(name, node.adminPort()));
    return node;
  }

  /**
   * Creates a pod from the Deployment's template, except that all pods share one IP address and use
   * different ports.
   */
  private Pod pod(String name, int contactPort) {
    Pod pod =
        new PodBuilder()
            .withMetadata(template.getMetadata())
            .editMetadata()
            .withName(name)
            // The fake API cannot write a Lease. MeshLeaseTest has pods with this label.
            .removeFromLabels("actormesh.io/mesh")
            .withNamespace("shop")
            .endMetadata()
            .withSpec(template.getSpec())
            .withNewStatus()
            .withPhase("Running")
            .withPodIP("127.0.0.1")
            .endStatus()
            .build();
    pod.getSpec().getContainers().get(0).getPorts().stream()
        .filter(port -> port.getName().equals("contact"))
        .forEach(port -> port.setContainerPort(contactPort));
    return pod;
  }

  private String downwardApiLabels() {
    Map<String, String> labels = template.getMetadata().getLabels();
    return labels.entrySet().stream()
        .map(label -> label.getKey() + "=\"" + label.getValue() + "\"\n")
        .collect(Collectors.joining());
  }

  private static JsonNode members(JvmNode node) throws IOException {
    return Http.json(node.adminUri("/mesh/v1/nodes")).path("nodes");
  }
}
