package io.actormesh.it.pods;

import static io.actormesh.it.pods.KubernetesCluster.REPOSITORY;
import static io.actormesh.it.pods.Namespace.eventually;
import static java.util.Comparator.comparingInt;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.it.pods.Namespace.Lifetime;
import io.actormesh.test.EarlierRelease;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.UsesRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Installs, updates, scales and breaks an application on a Kubernetes cluster with real pods.
 *
 * <p>Each test also runs alone. In their declared order, the tests reuse the pods of the previous
 * test, unless it has failed. Every test fails if two instances of the singleton have overlapped.
 */
@Tag("release")
@StartsJvms
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealPodsTest {

  static final String IMAGE = "shop:1.0.0";

  static final String CHART = "deploy/helm";
  private static final String RELEASE = "shop";
  private static final Pattern LOST_COMMAND = Pattern.compile("meshctl (lost [^`'\"\\n]+? --yes)");

  private KubernetesCluster cluster;
  private @Nullable Namespace current;
  private int namespaces;

  /** Whether the current namespace has only {@link #RELEASE}, with the test's default values. */
  private boolean reusable;

  @RegisterExtension
  final AfterEachCallback discardAfterFailure =
      context -> {
        if (context.getExecutionException().isPresent() && current != null) {
          reusable = false;
          current.describe();
        }
      };

  @BeforeAll
  void startClusterAndBuildImage() throws IOException {
    long start = System.nanoTime();
    cluster = new KubernetesCluster();
    cluster.start();
    printTime("start of the cluster", start);

    cluster.upload(REPOSITORY.resolve("deploy"), "deploy");
    cluster.run("rm", "-rf", "deploy/kubernetes/secrets");
    cluster.run("deploy/kubernetes/make-secrets", "secrets");
    buildImage(IMAGE, REPOSITORY, "deploy", System.getProperty("java.class.path"));
  }

  @AfterEach
  void singletonNeverOverlapped() {
    if (current != null) {
      current.assertSingletonNeverOverlapped();
    }
  }

  @AfterAll
  void stopCluster() {
    cluster.close();
  }

  @Test
  @Order(0)
  void clusterIsIsolatedFromTheMachine() {
    assertThat(cluster.run("cat", "/proc/self/uid_map").strip()).matches("0 +[1-9]\\d{5,} +65536");
    assertThat(cluster.run("ip", "route", "show", "default")).isEmpty();
    assertThat(cluster.run("findmnt", "-rn", "-o", "VFS-OPTIONS", "-R", "/sys/fs/cgroup").lines())
        .isNotEmpty()
        .allMatch(options -> options.startsWith("ro,"));
  }

  @Test
  @Order(1)
  void imageBuildFailsWithoutJar() {
    long start = System.nanoTime();
    Program.Result build =
        cluster.program("build-image", "empty:1", "-f", "deploy/image/Dockerfile", ".").run();

    assertThat(build.exitCode()).as(build.output()).isNotZero();
    assertThat(build.output()).contains("JAR");
    assertThat(cluster.run("ctr", "--namespace=k8s.io", "images", "list", "--quiet"))
        .contains(IMAGE)
        .doesNotContain("empty:1");
    printTime("failed build without JAR", start);
  }

  @Test
  @Order(2)
  void upgradeCorrectsMistypedTagOfFirstInstall() {
    Namespace namespace = newNamespace();
    namespace.deploy(RELEASE, CHART, "replicas=2", "image=shop:1.0.O");
    namespace.awaitPod("a failed pull", pod -> pod.waitingReason().contains("ImagePull"));

    long start = System.nanoTime();
    namespace.deploy(RELEASE, CHART, "replicas=2");

    namespace.awaitMesh(2);
    printTime("upgrade that corrects the tag", start);
    // The cache must be valid after the layers are unpacked, and for the pod's user and options.
    assertThat(namespace.pods())
        .allSatisfy(
            pod ->
                assertThat(namespace.log(pod))
                    .contains("-XX:AOTCache=")
                    .doesNotContain("AOT cache", "WARNING:", "[warning]"));
    reusable = true;
  }

  @Test
  @Order(3)
  void rollingUpdateFailsNoRequest() {
    Namespace namespace = installed(2);
    List<String> before = names(namespace.pods());

    underTraffic(
        "rolling update",
        namespace,
        () -> {
          namespace.kubectl("rollout", "restart", "deployment/" + RELEASE);
          assertThat(names(namespace.awaitMesh(2))).doesNotContainAnyElementsOf(before);
        });
  }

  @Test
  @Order(4)
  void crashedContainerRejoinsAndSingletonResumes() {
    Namespace namespace = installed(2);
    List<Pod> pods = namespace.pods();
    String singleton = namespace.singletonThrough(pods.get(0));
    Pod host = pods.stream().filter(pod -> singleton.contains(pod.name())).findAny().orElseThrow();

    long start = System.nanoTime();
    crash(namespace, host);

    assertThat(names(namespace.awaitMesh(2))).isEqualTo(names(pods));
    printTime("recovery from a container crash", start);
  }

  @Test
  @Order(5)
  void undoneRolloutRestoresConfigurationOfOldPods() {
    Namespace namespace = installed(2);
    List<Pod> before = namespace.pods();

    namespace.deploy(RELEASE, CHART, "replicas=2", "configuration=actormesh.drain.quiet-perod=1s");

    undoRolloutAndCrashOldPod("Helm", namespace, RELEASE, before);
  }

  @Test
  @Order(6)
  void scalingUpReplacesNoPod() {
    Namespace namespace = installed(2);
    List<Pod> before = namespace.pods();

    long start = System.nanoTime();
    namespace.deploy(RELEASE, CHART, "replicas=3");

    assertThat(namespace.awaitMesh(3)).containsAll(before);
    printTime("scaling from 2 to 3 pods", start);
  }

  @Test
  @Order(7)
  void meshFormsAgainAfterRebootOfWorkerNode() {
    Namespace namespace = installed(3);
    List<Pod> before = namespace.pods();

    cluster.powerOff();
    long start = System.nanoTime();
    cluster.start();

    before.forEach(pod -> awaitRestart(namespace, pod));
    assertThat(names(namespace.awaitMesh(3))).isEqualTo(names(before));
    printTime("recovery from a reboot", start);
  }

  @Test
  @Order(8)
  void onlyPodIsReplacedAfterScalingToOne() {
    Namespace namespace = installed(3);
    long start = System.nanoTime();
    namespace.kubectl("scale", "deployment/" + RELEASE, "--replicas=1");
    Pod last = namespace.awaitMesh(1).get(0);
    printTime("scaling from 3 pods to 1", start);

    start = System.nanoTime();
    namespace.kubectl("delete", "pod", last.name(), "--wait=false");

    assertThat(names(namespace.awaitMesh(1))).doesNotContain(last.name());
    printTime("replacement of the only pod", start);
  }

  @Test
  @Order(9)
  void replacementOfForceDeletedPodWaitsForTheCommandThatItNames() throws IOException {
    Namespace namespace = installed(1);
    Pod lost = namespace.pods().get(0);
    // Like a pod on an unreachable worker node, a stopped process cannot announce its exit.
    namespace.signal(lost, "STOP");

    long start = System.nanoTime();
    namespace.kubectl("delete", "pod", lost.name(), "--force", "--grace-period=0");
    Pod replacement =
        namespace.awaitPod(
            "the advice to run meshctl lost",
            pod -> LOST_COMMAND.matcher(namespace.log(pod)).find());
    printTime("advice after a force deletion", start);
    // A node that waits for nobody forms its mesh after about 5 s.
    eventually("a replacement that starts no singleton")
        .during(Duration.ofSeconds(10))
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(namespace.log(replacement)).doesNotContain("SINGLETON"));

    // The command requires that the process has ended. The kubelet may have killed it already.
    cluster.program("ctr", "-n", "k8s.io", "tasks", "kill", "-s", "KILL", lost.container()).run();
    Matcher advice = LOST_COMMAND.matcher(namespace.log(replacement));
    assertThat(advice.find()).isTrue();
    start = System.nanoTime();
    meshctl(namespace, replacement, advice.group(1).split(" ", -1));

    assertThat(names(namespace.awaitMesh(1))).containsExactly(replacement.name());
    printTime("recovery by meshctl " + advice.group(1), start);
  }

  @Test
  @Order(10)
  void releaseCanBeInstalledAgainAfterUninstall() {
    Namespace namespace = installed(1);
    reusable = false;
    long start = System.nanoTime();
    namespace.helm("uninstall", RELEASE);
    eventually("the end of all pods").until(namespace::pods, List::isEmpty);
    printTime("uninstall", start);

    start = System.nanoTime();
    namespace.deploy(RELEASE, CHART, "replicas=2");

    namespace.awaitMesh(2);
    printTime("install after an uninstall", start);
  }

  @Test
  @Order(11)
  void singletonDoesNotOverlapWhenOnlyPodIsDeleted() {
    Namespace namespace = newNamespace();
    // The old pod runs its singleton during the quiet period, in which the new pod starts.
    namespace.deploy(RELEASE, CHART, "replicas=1", "quietPeriodSeconds=20");
    Pod old = namespace.awaitMesh(1).get(0);

    long start = System.nanoTime();
    namespace.kubectl("delete", "pod", old.name(), "--wait=false");

    assertThat(names(namespace.awaitMesh(1))).doesNotContain(old.name());
    printTime("replacement of the only pod with a quiet period of 20 s", start);
    List<Lifetime> instances =
        eventually("the log of the new instance").until(namespace::singletons, i -> i.size() > 1);
    long gap = instances.get(1).start() - instances.get(0).end();
    System.out.println("RESULT gap between the instances of the singleton: " + gap + " ms");
    assertThat(gap).isNotNegative();
  }

  @Test
  @Order(12)
  void singletonDoesNotOverlapWhenReleaseIsInstalledAgainDuringItsDrain() {
    Namespace namespace = newNamespace();
    namespace.deploy(RELEASE, CHART, "replicas=1", "quietPeriodSeconds=20");
    Pod old = namespace.awaitMesh(1).get(0);

    long start = System.nanoTime();
    // This also deletes the Lease and the service account of the pod, which still runs.
    namespace.helm("uninstall", RELEASE);
    namespace.deploy(RELEASE, CHART, "replicas=1");

    assertThat(names(namespace.awaitMesh(1))).doesNotContain(old.name());
    printTime("install during the drain of an uninstalled release", start);
    eventually("the log of the new instance").until(namespace::singletons, i -> i.size() > 1);
  }

  @Test
  @Order(13)
  void twoReleasesShareOneMesh() {
    Namespace namespace = newNamespace();

    long start = System.nanoTime();
    namespace.deploy("stable", CHART, "replicas=1", "mesh=shop");
    namespace.deploy("canary", CHART, "replicas=1", "mesh=shop", "version=2.0.0");

    namespace.awaitMesh(2);
    printTime("install of two releases in one mesh", start);
  }

  @Test
  @Order(14)
  void manifestsInstallWithOverriddenReplicasAndCanBeRolledBack() {
    Namespace namespace = newNamespace();
    cluster.run("deploy/kubernetes/make-secrets");
    cluster.run("sed", "-i", "s|greeter/[*]|*|", "deploy/kubernetes/application.conf");
    cluster.run("mkdir", "-p", "overlay");
    cluster
        .program("tee", "overlay/kustomization.yaml")
        .input(
            """
            resources: [../deploy/kubernetes]
            images: [{ name: greeter, newName: shop, newTag: 1.0.0 }]
            replicas: [{ name: greeter, count: 2 }]
            """)
        .run()
        .assertSuccess();

    long start = System.nanoTime();
    namespace.kubectl("apply", "-k", "overlay");

    List<Pod> before = namespace.awaitMesh(2);
    printTime("install of the manifests", start);

    cluster.run("sed", "-i", "s/quiet-period/quiet-perod/", "deploy/kubernetes/application.conf");
    namespace.kubectl("apply", "-k", "overlay");

    undoRolloutAndCrashOldPod("Kustomize", namespace, "greeter", before);
  }

  @Test
  @Order(15)
  @UsesRelease
  void chartOfPreviousReleaseRunsCurrentImage(EarlierRelease release) {
    Namespace namespace = newNamespace();
    cluster.upload(release.sources().resolve("deploy"), "released");

    long start = System.nanoTime();
    namespace.deploy(
        RELEASE,
        "released/helm",
        "replicas=2",
        "configuration=actormesh.cluster.encrypted-network=on");

    namespace.awaitMesh(2);
    printTime("install with the chart of the previous release", start);
  }

  @Test
  @Order(16)
  @UsesRelease
  void previousReleaseIsUpgradedInPlaceAndRolledBack(EarlierRelease release) throws IOException {
    Namespace namespace = newNamespace();
    cluster.upload(release.sources().resolve("deploy"), "released");
    List<String> options = List.of(release.jvmOptionsFor(PodApplication.class));
    buildImage("shop:0.9", release.sources(), "released", options.get(options.indexOf("-cp") + 1));
    namespace.deploy(RELEASE, "released/helm", "replicas=2", "image=shop:0.9", "version=0.9.0");
    namespace.awaitMesh(2);

    underTraffic(
        "upgrade from the previous release",
        namespace,
        () -> {
          namespace.deploy(RELEASE, CHART, "replicas=2", "protection=network");
          namespace.awaitMesh(2);
        });
    underTraffic(
        "rollback to the previous release",
        namespace,
        () -> {
          namespace.helm("rollback", RELEASE);
          namespace.awaitMesh(2);
        });

    assertThat(namespace.kubectl("get", "pods", "-o", "jsonpath={..spec.containers[0].image}"))
        .isEqualTo("shop:0.9 shop:0.9");
  }

  /** Builds an image with the Dockerfile below {@code deploy}, a directory on the node. */
  private void buildImage(String image, Path sources, String deploy, String classPath)
      throws IOException {
    Path jar = Files.createTempFile("pod-application", ".jar");
    try {
      ApplicationJar.write(jar, sources, classPath);
      cluster.upload(jar, "shop.jar");
    } finally {
      Files.delete(jar);
    }
    cluster.run("chmod", "644", "shop.jar");
    long start = System.nanoTime();
    String dockerfile = deploy + "/image/Dockerfile";
    cluster.run("build-image", image, "-f", dockerfile, "--build-arg", "JAR=shop.jar", ".");
    printTime("build of the image " + image, start);
  }

  /** Deletes the current namespace, and creates an empty one. */
  private Namespace newNamespace() {
    if (current != null) {
      current.delete();
    }
    reusable = false;
    current = new Namespace(cluster, "test-" + ++namespaces);
    return current;
  }

  /** Returns a namespace in which the release runs, reusing that of the last test if possible. */
  private Namespace installed(int replicas) {
    Namespace namespace = current;
    if (namespace == null || !reusable || namespace.pods().size() != replicas) {
      namespace = newNamespace();
      namespace.deploy(RELEASE, CHART, "replicas=" + replicas);
      reusable = true;
    }
    namespace.awaitMesh(replicas);
    return namespace;
  }

  /** Undoes a rollout whose new pod rejects its configuration, and then breaks an old pod. */
  private void undoRolloutAndCrashOldPod(
      String tool, Namespace namespace, String deployment, List<Pod> old) {
    namespace.awaitPod(
        "a pod that rejects the setting",
        pod -> pod.restarts() > 0 && namespace.log(pod).contains("quiet-perod"));
    namespace.kubectl("rollout", "undo", "deployment/" + deployment);
    assertThat(namespace.awaitMesh(old.size())).isEqualTo(old);
    // A changed annotation makes the kubelet refresh the pod's volumes without its usual delay.
    Pod crashing = old.stream().min(comparingInt(Pod::restarts)).orElseThrow();
    namespace.kubectl("annotate", "pod", crashing.name(), "refreshed=true");

    long start = System.nanoTime();
    crash(namespace, crashing);

    assertThat(names(namespace.awaitMesh(old.size()))).isEqualTo(names(old));
    printTime("restart of an old container after an undone rollout with " + tool, start);

    // Unlike a restarted container, a new pod needs the former ConfigMap to exist.
    namespace.kubectl("delete", "pod", crashing.name(), "--wait=false");
    assertThat(names(namespace.awaitMesh(old.size()))).doesNotContain(crashing.name());
  }

  private void underTraffic(String change, Namespace namespace, Runnable action) {
    String address = namespace.kubectl("get", "service", RELEASE, "-o=jsonpath={.spec.clusterIP}");
    long start = System.nanoTime();
    int requests = Traffic.during(cluster, address, action);
    printTime(change + " with " + requests + " requests, of which none failed", start);
  }

  /** Runs meshctl through a forwarded port, as the manual describes. */
  private void meshctl(Namespace namespace, Pod pod, String... arguments) throws IOException {
    cluster.upload(REPOSITORY.resolve("tools/cli/target/meshctl.jar"), "meshctl.jar");
    String token =
        Files.readString(cluster.file("secrets/tokens")).replaceAll("(?s).*write (\\w+).*", "$1");
    try (RunningProgram forward =
        namespace.program("kubectl", "port-forward", pod.name(), "7626").start()) {
      forward.awaitOutput("Forwarding from");
      System.out.println(
          cluster
              .program("java", "-jar", "meshctl.jar", "-a", "https://localhost:7626")
              .arguments("--ca", "secrets/tls.crt", "--token", token)
              .arguments(arguments)
              .run()
              .assertSuccess());
    }
  }

  private static void crash(Namespace namespace, Pod pod) {
    namespace.signal(pod, "KILL");
    awaitRestart(namespace, pod);
  }

  private static void awaitRestart(Namespace namespace, Pod pod) {
    namespace.awaitPod(
        "the restart of " + pod.name(),
        now -> now.name().equals(pod.name()) && now.restarts() > pod.restarts());
  }

  private static List<String> names(List<Pod> pods) {
    return pods.stream().map(Pod::name).toList();
  }

  private static void printTime(String subject, long startNanos) {
    System.out.printf("RESULT %s: %.1f s%n", subject, (System.nanoTime() - startNanos) / 1e9);
  }
}
