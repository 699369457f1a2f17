package io.actormesh.it.pods;

import static java.util.Comparator.comparingLong;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.test.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/** A Kubernetes namespace whose pods run {@link PodApplication} and form one mesh. */
final class Namespace {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern TICK = Pattern.compile("SINGLETON (\\S+) at (\\d+)\\.");

  /** The first and the last time that an instance of the singleton printed, in epoch millis. */
  record Lifetime(String instance, long start, long end) {

    Lifetime span(Lifetime other) {
      return new Lifetime(instance, Math.min(start, other.start), Math.max(end, other.end));
    }
  }

  private final KubernetesCluster cluster;
  private final String name;

  /** Creates the namespace, with the Secrets of the admin port. */
  Namespace(KubernetesCluster cluster, String name) {
    this.cluster = cluster;
    this.name = name;
    cluster.run("kubectl", "create", "namespace", name);
    kubectl("label", "namespace", name, "pod-security.kubernetes.io/enforce=restricted");
    kubectl("create", "secret", "tls", "tls", "--cert=secrets/tls.crt", "--key=secrets/tls.key");
    kubectl("create", "secret", "generic", "tokens", "--from-file=secrets/tokens");
    kubectl("create", "secret", "generic", "mesh", "--from-file=secrets/secret");
  }

  /** Returns a wait that polls rarely, because each poll starts processes. */
  static ConditionFactory eventually(String condition) {
    return await(condition)
        .atMost(Duration.ofMinutes(2))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1));
  }

  Program program(String tool, String... arguments) {
    return cluster.program(tool, "--namespace", name).arguments(arguments);
  }

  String kubectl(String... arguments) {
    return program("kubectl", arguments).separateErrors().run().assertSuccess();
  }

  void helm(String... arguments) {
    program("helm", arguments).run().assertSuccess();
  }

  /**
   * Installs or upgrades a release, without waiting for its pods.
   *
   * @param values the values, such as {@code replicas=2}, that differ from the test's defaults
   */
  void deploy(String release, String chart, String... values) {
    Program helm = program("helm", "upgrade", "--install", "--reset-values", release, chart);
    Stream.concat(
            Stream.of(
                "image=" + RealPodsTest.IMAGE,
                "version=1.0.0",
                "quietPeriodSeconds=3",
                "resources.requests.cpu=50m",
                "admin.tlsSecret=tls",
                "admin.tokensSecret=tokens"),
            Stream.of(values))
        .forEach(value -> helm.arguments("--set", value));
    if (chart.equals(RealPodsTest.CHART)) {
      helm.arguments("--set", "meshSecret=mesh");
    }
    helm.run().assertSuccess();
  }

  List<Pod> pods() {
    List<Pod> pods = new ArrayList<>();
    items("pods").forEach(pod -> pods.add(Pod.parse(pod)));
    return pods;
  }

  Pod awaitPod(String description, Predicate<Pod> condition) {
    return eventually(description)
        .until(this::pods, pods -> pods.stream().anyMatch(condition))
        .stream()
        .filter(condition)
        .findFirst()
        .orElseThrow();
  }

  /**
   * Waits until all rollouts are complete, exactly the given number of pods exists, and the same
   * instance of the singleton responds through each of them.
   */
  List<Pod> awaitMesh(int size) {
    List<Pod> pods = new ArrayList<>();
    eventually("a mesh of " + size + " pods")
        .untilAsserted(
            () -> {
              for (JsonNode deployment : items("deployments")) {
                assertThat(deployment.at("/status/observedGeneration"))
                    .isEqualTo(deployment.at("/metadata/generation"));
                assertThat(deployment.at("/status/updatedReplicas"))
                    .as("The updated replicas")
                    .isEqualTo(deployment.at("/spec/replicas"));
              }
              pods.clear();
              pods.addAll(pods());
              assertThat(pods).hasSize(size).allMatch(pod -> pod.ready() && !pod.terminating());
              assertThat(pods.stream().map(this::singletonThrough).distinct()).hasSize(1);
            });
    return pods;
  }

  /** Returns the response of the singleton, which starts with the name of its pod. */
  String singletonThrough(Pod pod) {
    String url = "http://" + pod.address() + ":8080/singleton";
    return cluster.run("curl", "-sS", "--fail-with-body", "--max-time", "5", url);
  }

  /** Sends a signal to the JVM of a pod, without the kubelet's knowledge. */
  void signal(Pod pod, String signal) {
    cluster.run("ctr", "--namespace=k8s.io", "tasks", "kill", "--signal", signal, pod.container());
  }

  /** Returns the output of all containers that a pod has had. */
  String log(Pod pod) {
    return logs(name + "_" + pod.name() + "_");
  }

  /** Returns the instances of the singleton that have run, in the order of their start. */
  List<Lifetime> singletons() {
    Map<String, Lifetime> instances = new HashMap<>();
    for (MatchResult tick : TICK.matcher(logs(name + "_")).results().toList()) {
      long time = Long.parseLong(tick.group(2));
      instances.merge(tick.group(1), new Lifetime(tick.group(1), time, time), Lifetime::span);
    }
    return instances.values().stream().sorted(comparingLong(Lifetime::start)).toList();
  }

  void assertSingletonNeverOverlapped() {
    List<Lifetime> instances = singletons();
    for (int i = 1; i < instances.size(); i++) {
      assertThat(instances.get(i).start())
          .as("The start of %s, after %s", instances.get(i), instances.get(i - 1))
          .isGreaterThanOrEqualTo(instances.get(i - 1).end());
    }
  }

  /** Prints what Kubernetes knows about the namespace. */
  void describe() {
    System.out.println(program("kubectl", "get", "pods,events", "-o", "wide").run().output());
    System.out.println(program("kubectl", "get", "leases", "-o", "yaml").run().output());
  }

  /** Deletes the namespace, and ends its pods without a drain. */
  void delete() {
    kubectl("delete", "deployments", "--all");
    kubectl("delete", "pods", "--all", "--grace-period=1", "--wait=false");
    kubectl("delete", "namespace", name, "--wait=false");
  }

  private JsonNode items(String kind) {
    try {
      return JSON.readTree(kubectl("get", kind, "-o", "json")).path("items");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String logs(String folderPrefix) {
    Path root = cluster.podLogs();
    StringBuilder text = new StringBuilder();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        if (root.relativize(file).toString().startsWith(folderPrefix)) {
          text.append(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }
}
