package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.UnusedPorts;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Applies the manifests to a real API server, in a namespace with the {@code restricted} Pod
 * Security level, and checks that nodes discover each other with the permissions of the manifests'
 * service account.
 */
@JvmMeshTest(ProbeNode.class)
@Tag("release")
@StartsJvms
class ApiServerTest {

  private static final String SHOP = ShopPods.NAMESPACE;

  private static final String CLUSTER =
      """
      apiVersion: v1
      kind: Namespace
      metadata:
        name: shop
        labels:
          pod-security.kubernetes.io/enforce: restricted
          pod-security.kubernetes.io/warn: restricted
      ---
      apiVersion: v1
      kind: Node
      metadata:
        name: machine
        labels: { topology.kubernetes.io/zone: eu-1a }
      """;

  @TempDir private static Path folder;
  private static ApiServer server;
  private static KubernetesClient client;
  private static String applied;
  private static ShopPods pods;

  @BeforeAll
  static void start() throws Exception {
    server = ApiServer.start(Files.createDirectory(folder.resolve("server")));
    client = server.client();
    Manifests.copy(folder.resolve("deploy"));
    Files.writeString(folder.resolve("cluster.yaml"), CLUSTER);
    server.kubectl("apply", "-f", folder.resolve("cluster.yaml").toString());
    applied = apply("deploy");
    pods = new ShopPods(server, client, folder);
  }

  private static String apply(String kustomization, String... options) throws IOException {
    String path = folder.resolve(kustomization).toString();
    return server.kubectl(
        Stream.concat(
                Stream.of("apply", "-n", SHOP, "--validate=strict", "-k", path), Stream.of(options))
            .toArray(String[]::new));
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      client.close();
      server.close();
    }
  }

  /** Resumes the API server, which a failed test may have left paused. */
  @AfterEach
  void resume() throws IOException {
    server.resume();
  }

  @Test
  void helmUpgradeThatEnablesAutoscalingKeepsReplicas() throws IOException {
    String chart = Path.of("../..", "deploy", "helm").toAbsolutePath().toString();
    String values = "--set=image=billing:1.0.0,version=1.0.0,replicas=4";
    server.helm("install", "billing", chart, "--namespace=billing", "--create-namespace", values);

    server.helm(
        "upgrade", "billing", chart, "--namespace=billing", values + ",autoscaling.enabled=true");

    var deployment = client.apps().deployments().inNamespace("billing").withName("billing").get();
    assertThat(deployment.getSpec().getReplicas()).isEqualTo(4);
  }

  @Test
  void manifestsPassValidationAndPodSecurity() throws IOException {
    assertThat(applied.lines()).hasSize(12).allMatch(line -> line.endsWith(" created"));
    Path scaled = Files.createDirectory(folder.resolve("scaled"));
    Files.writeString(
        scaled.resolve("kustomization.yaml"),
        "resources: [../deploy]\ncomponents: [../deploy/autoscaling]\n");
    assertThat(apply("scaled", "--dry-run=server").lines())
        .hasSize(13)
        .noneMatch(line -> line.startsWith("Warning"))
        .contains("horizontalpodautoscaler.autoscaling/greeter created (server dry run)");
  }

  @Test
  void nodesLogEachDiscoveryProblemAndFormMeshOnceResolved(JvmMesh mesh) throws IOException {
    List<JvmNode> nodes = new ArrayList<>();
    for (String name : List.of("a", "b", "c")) {
      JvmNodeBuilder node = mesh.node(name);
      // The label is misspelled. These pods have no mesh label and use no Lease.
      pods.create(name, node.adminPort(), Map.of("app", "gretter"));
      nodes.add(pods.launch(name, node.jvm("-Dactormesh.discovery.required-nodes=3")));
    }
    pods.create("lost", UnusedPorts.next(), Map.of("app", "gretter"));
    client.rbac().roleBindings().inNamespace(SHOP).withName("greeter-finds-nodes").delete();

    server.pause();
    awaitLogged(
        nodes,
        "No response from the Kubernetes API at https://127.0.0.1:"
            + server.port()
            + ": timed out");

    server.resume();
    awaitLogged(
        nodes,
        "not allowed to list pods (403)",
        "system:serviceaccount:shop:greeter",
        "a Role with");

    apply("deploy");
    awaitLogged(
        nodes,
        "No pod in namespace shop matches the label selector 'app=greeter'",
        "discovery.name");

    relabel("a", "b", "lost");
    awaitLogged(nodes, "No response from [lost (127.0.0.1:", "delete the pod");

    client.pods().inNamespace(SHOP).withName("lost").withGracePeriod(0).delete();
    awaitLogged(nodes, "requires 3 nodes (actormesh.discovery.required-nodes)");

    relabel("c");
    nodes.forEach(node -> node.awaitReady(JvmMesh.START_LIMIT));
    JsonNode listed = Http.json(nodes.get(0).adminUri("/mesh/v1/nodes")).path("nodes");
    assertThat(listed).hasSize(3).allMatch(node -> node.path("zone").asText().equals("eu-1a"));
  }

  @Test
  void nodeReadsOnlyThePodsOfItsServicesAmong5000Others(JvmMesh mesh) throws Exception {
    CrowdedNamespace namespace = new CrowdedNamespace(server, client);
    Path token = Files.writeString(folder.resolve("crowded-token"), namespace.create(5000));
    namespace.addPods("billing", "billing-1", "billing-2");
    namespace.addPods("rates", "rates-3", "rates-4");
    CrowdedNamespace.PodLists before = namespace.podLists();
    String api = "-Dpekko.discovery.kubernetes-api.";
    JvmNodeBuilder builder =
        mesh.node("caller")
            .env("KUBERNETES_SERVICE_HOST", "127.0.0.1")
            .env("KUBERNETES_SERVICE_PORT", Integer.toString(server.port()))
            .jvm("-Xmx256m", "-Dactormesh.external.billing.discovery=kubernetes")
            .jvm("-Dactormesh.external.rates.discovery=kubernetes")
            .jvm(api + "api-ca-path=" + server.caCertificate(), api + "api-token-path=" + token)
            .jvm(api + "pod-namespace=" + CrowdedNamespace.NAME);
    JvmNode node = mesh.start(List.of(builder)).get(0);
    awaitVersions(node, "billing", "of-billing-1", "of-billing-2");
    awaitVersions(node, "rates", "of-rates-3", "of-rates-4");

    namespace.addPods("billing", "billing-5", "billing-6");
    awaitVersions(node, "billing", "of-billing-1", "of-billing-5", "of-billing-6");

    CrowdedNamespace.PodLists after = namespace.podLists();
    long bytes = after.bytes() - before.bytes();
    System.out.printf(
        Locale.ROOT,
        "RESULT labels of 6 pods among 5,000 others: %d requests, %d bytes%n",
        after.requests() - before.requests(),
        bytes);
    assertThat(bytes).isBetween(1L, 30_000L);
    assertThat(node.log()).doesNotContain("OutOfMemoryError");
  }

  private static void awaitVersions(JvmNode node, String service, String... versions) {
    await()
        .atMost(JvmMesh.START_LIMIT)
        .untilAsserted(
            () ->
                assertThat(Http.json(node.adminUri("/mesh/v1/services/" + service)).toString())
                    .contains(versions));
  }

  private static void awaitLogged(List<JvmNode> nodes, String... fragments) {
    for (JvmNode node : nodes) {
      await()
          .atMost(JvmMesh.START_LIMIT)
          .untilAsserted(() -> assertThat(node.log()).contains(fragments));
    }
  }

  private static void relabel(String... names) {
    for (String name : names) {
      client
          .pods()
          .inNamespace(SHOP)
          .withName(name)
          .edit(
              pod ->
                  new PodBuilder(pod)
                      .editMetadata()
                      .addToLabels("app", "greeter")
                      .endMetadata()
                      .build());
    }
  }
}
