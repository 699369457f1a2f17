package io.actormesh.it;

import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Plays the kubelet for the pods of the manifests, which must have been applied. All pods share one
 * IP address and use different ports.
 */
final class ShopPods {

  static final String NAMESPACE = "shop";

  private final ApiServer server;
  private final KubernetesClient client;
  private final Path folder;

  ShopPods(ApiServer server, KubernetesClient client, Path folder) throws IOException {
    this.server = server;
    this.client = client;
    this.folder = folder;
    Files.writeString(folder.resolve("namespace"), NAMESPACE);
    Files.writeString(
        folder.resolve("application.conf"),
        Manifests.read()
            .only(ConfigMap.class)
            .getData()
            .get("application.conf")
            .replace("/etc/podinfo", folder.toString())
            .replace("greeter/*", "*")
            .replace("/etc/mesh-admin", folder.resolve("deploy/secrets").toString()));
    Files.writeString(
        folder.resolve("token"),
        server.kubectl("create", "token", "greeter", "-n", NAMESPACE).strip());
  }

  /**
   * Creates a running pod from the Deployment's template, with other labels. Each pod has its own
   * ReplicaSet, as if it belonged to a new revision.
   */
  void create(String name, int contactPort, Map<String, String> labels) throws IOException {
    PodTemplateSpec template = Manifests.read().only(Deployment.class).getSpec().getTemplate();
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .withName(name)
            .withLabels(labels)
            .addNewOwnerReference()
            .withApiVersion("apps/v1")
            .withKind("ReplicaSet")
            .withName("revision-" + name)
            .withUid("revision-" + name)
            .withController(true)
            .endOwnerReference()
            .endMetadata()
            .withSpec(template.getSpec())
            .editSpec()
            .withNodeName("machine")
            .endSpec()
            .build();
    pod.getSpec().getContainers().get(0).getPorts().stream()
        .filter(port -> port.getName().equals("contact"))
        .forEach(port -> port.setContainerPort(contactPort));
    Pod created = client.pods().inNamespace(NAMESPACE).resource(pod).create();
    Files.writeString(folder.resolve(name + ".labels"), downwardApiLabels(created));
    report(name, new ContainerStateBuilder().withNewRunning().endRunning().build());
  }

  void reportTermination(String name) {
    report(
        name,
        new ContainerStateBuilder().withNewTerminated().withExitCode(137).endTerminated().build());
  }

  private void report(String name, ContainerState state) {
    client
        .pods()
        .inNamespace(NAMESPACE)
        .withName(name)
        .editStatus(
            bound ->
                new PodBuilder(bound)
                    .editStatus()
                    .withPhase("Running")
                    .withPodIP("127.0.0.1")
                    .withContainerStatuses(
                        new ContainerStatusBuilder()
                            .withName("greeter")
                            .withImage("greeter")
                            .withImageID("")
                            .withReady(false)
                            .withRestartCount(0)
                            .withState(state)
                            .build())
                    .endStatus()
                    .build());
  }

  /** Deletes a pod. Without a grace period, it disappears while its process may still run. */
  void delete(String name, int graceSeconds) {
    client.pods().inNamespace(NAMESPACE).withName(name).withGracePeriod(graceSeconds).delete();
  }

  /**
   * Launches a node with the ConfigMap's settings, overridden so that all nodes can run on one
   * machine and discover each other quickly.
   */
  JvmNode launch(String name, JvmNodeBuilder node) {
    String api = "-Dpekko.discovery.kubernetes-api.";
    String mesh = "-Dactormesh.";
    return node.env("MESH_SEEDS", "")
        .env("MESH_SERVICES", "probe")
        .env("KUBERNETES_SERVICE_HOST", "127.0.0.1")
        .env("KUBERNETES_SERVICE_PORT", Integer.toString(server.port()))
        .jvm("-Dconfig.file=" + folder.resolve("application.conf"))
        .jvm(mesh + "cluster.bind-host=127.0.0.1", mesh + "link.port=0", mesh + "admin.tls=off")
        // Without TLS, the admin port serves as the contact port.
        .jvm(mesh + "cluster.secret-file=none")
        .jvm(mesh + "discovery.contact-port=0", mesh + "discovery.stable-margin=1s")
        .jvm(mesh + "discovery.lookup-interval=500ms", mesh + "drain.quiet-period=100ms")
        .jvm(mesh + "node.labels-file=" + folder.resolve(name + ".labels"))
        .jvm(api + "api-ca-path=" + server.caCertificate())
        .jvm(api + "api-token-path=" + folder.resolve("token"))
        .jvm(api + "pod-namespace-path=" + folder.resolve("namespace"))
        .launch();
  }

  /** Returns the pod's labels in the format that the kubelet writes to a downward API file. */
  private static String downwardApiLabels(Pod pod) {
    return pod.getMetadata().getLabels().entrySet().stream()
        .map(label -> label.getKey() + "=\"" + label.getValue() + "\"\n")
        .collect(Collectors.joining());
  }
}
