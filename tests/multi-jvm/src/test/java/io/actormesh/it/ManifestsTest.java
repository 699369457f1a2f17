package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.http.TlsSettings;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerSpec;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicySpec;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Parses the Kubernetes manifests with the API model and checks that they are consistent with each
 * other and with the node's settings.
 */
@Tag("extended")
class ManifestsTest {

  private static final Map<String, String> SELECTOR = Map.of("app", "greeter");
  private static final Map<String, String> MESH = Map.of("actormesh.io/mesh", "greeter");

  private Manifests manifests;
  private String kustomization = "";

  @BeforeEach
  void read() throws IOException {
    manifests = Manifests.read();
    kustomization = Manifests.kustomization();
  }

  @Test
  void manifestsHaveNoUnknownFields() throws Exception {
    assertThat(manifests.objects()).hasSize(9);
    for (Object object : manifests.objects()) {
      assertNoUnknownFields(object, object.getClass().getSimpleName());
    }
    HorizontalPodAutoscaler autoscaler = Manifests.autoscaler();
    assertNoUnknownFields(autoscaler, "autoscaler");
  }

  @Test
  void kustomizeAppliesEveryFile() throws IOException {
    assertThat(Manifests.files()).allMatch(kustomization::contains);
  }

  @Test
  void servicesAndDisruptionBudgetMatchPodLabelsAndPorts() {
    Map<String, String> labels =
        manifests.only(Deployment.class).getSpec().getTemplate().getMetadata().getLabels();
    assertThat(labels)
        .containsAllEntriesOf(SELECTOR)
        .containsAllEntriesOf(MESH)
        .containsKey("app.kubernetes.io/version");
    assertThat(manifests.only(Deployment.class).getSpec().getSelector().getMatchLabels())
        .isEqualTo(SELECTOR);
    assertThat(manifests.only(PodDisruptionBudget.class).getSpec().getSelector().getMatchLabels())
        .isEqualTo(SELECTOR);
    for (Service service : manifests.all(Service.class)) {
      assertThat(service.getSpec().getSelector()).isEqualTo(SELECTOR);
      assertThat(service.getSpec().getPorts())
          .extracting(ServicePort::getTargetPort)
          .allSatisfy(port -> assertThat(ports()).containsKey(port.getStrVal()));
    }
    assertThat(manifests.all(Service.class))
        .anySatisfy(
            nodes -> {
              assertThat(nodes.getSpec().getClusterIP()).isEqualTo("None");
              assertThat(nodes.getSpec().getPublishNotReadyAddresses()).isTrue();
            });
  }

  @Test
  void serviceAccountCanOnlyReadPodsAndUseTheLeaseOfItsMesh() {
    String account = manifests.only(ServiceAccount.class).getMetadata().getName();
    RoleBinding binding = manifests.only(RoleBinding.class);
    Role role = manifests.only(Role.class);

    assertThat(manifests.pod().getServiceAccountName()).isEqualTo(account);
    assertThat(binding.getSubjects())
        .singleElement()
        .satisfies(subject -> assertThat(subject.getName()).isEqualTo(account));
    assertThat(binding.getRoleRef().getName()).isEqualTo(role.getMetadata().getName());
    PolicyRule rule = role.getRules().get(0);
    assertThat(role.getRules()).hasSize(4);
    assertThat(role.getRules().subList(2, 4))
        .allMatch(each -> each.getResources().equals(List.of("leases")))
        .extracting(PolicyRule::getVerbs, PolicyRule::getResourceNames)
        .containsExactly(
            tuple(List.of("create"), List.of()),
            tuple(List.of("get", "update"), List.of("actormesh-greeter")));
    assertThat(role.getRules().get(1).getResources()).containsExactly("endpointslices");
    assertThat(role.getRules().get(1).getVerbs()).containsExactly("list", "watch");
    assertThat(rule.getResources()).containsExactly("pods");
    assertThat(rule.getVerbs()).containsExactlyInAnyOrder("get", "watch", "list");
  }

  @Test
  void probesUseAdminPortAndPodHasNoPreStopHook() {
    Map<String, Probe> probes =
        Map.of(
            "/health/startup", manifests.container().getStartupProbe(),
            "/health/ready", manifests.container().getReadinessProbe(),
            "/health/live", manifests.container().getLivenessProbe());
    probes.forEach(
        (path, probe) -> {
          assertThat(probe.getHttpGet().getPort().getStrVal()).isEqualTo("admin");
          assertThat(probe.getHttpGet().getScheme()).isEqualTo("HTTPS");
          assertThat(probe.getHttpGet().getPath()).isEqualTo(path);
        });
    // The default timeout of one second is too short during startup or a GC pause.
    assertThat(probes.values()).allMatch(probe -> probe.getTimeoutSeconds() >= 5);
    assertThat(manifests.container().getLifecycle()).isNull();
    assertThat(manifests.pod().getEnableServiceLinks()).isFalse();
    assertThat(manifests.pod().getTopologySpreadConstraints()).hasSize(2);
  }

  @Test
  void drainOutlastsSlowLoadBalancerAndFitsGracePeriod() {
    Config settings = configuration(Path.of("/etc/podinfo/labels"));
    Duration quietPeriod = settings.getDuration("actormesh.drain.quiet-period");
    Duration drain =
        settings
            .getDuration("actormesh.cluster.registry.confirm-timeout")
            .plus(quietPeriod)
            .plus(settings.getDuration("actormesh.drain.patience"))
            // Allow five more seconds for the shutdown phases in which Pekko leaves the cluster.
            .plusSeconds(5);

    assertThat(quietPeriod).isGreaterThan(Duration.ofSeconds(10));
    assertThat(drain).isLessThan(gracePeriod());
    assertThat(settings.getDuration("actormesh.drain.grace-period")).isEqualTo(gracePeriod());
  }

  private Duration gracePeriod() {
    return Duration.ofSeconds(manifests.pod().getTerminationGracePeriodSeconds());
  }

  @Test
  void joinTimeoutIsSlightlyShorterThanStartupProbeLimit() {
    Probe probe = manifests.container().getStartupProbe();
    Duration allowed =
        Duration.ofSeconds((long) probe.getPeriodSeconds() * probe.getFailureThreshold());

    assertThat(
            configuration(Path.of("/etc/podinfo/labels"))
                .getDuration("actormesh.discovery.join-timeout"))
        .isBetween(allowed.minusMinutes(1), allowed.minusSeconds(30));
  }

  @Test
  void jvmMemoryFitsPodMemoryLimit() throws IOException {
    String image = Files.readString(Path.of("../..", "deploy", "image", "Dockerfile"));
    long limit = mebibytes(manifests.container().getResources().getLimits().get("memory"));
    long heap = limit * number("MaxRAMPercentage=(\\d+)", image) / 100;
    long buffers = number("MaxDirectMemorySize=(\\d+)m", variables().get("JAVA_TOOL_OPTIONS"));
    // The memory in MiB that the greeter example uses for metaspace, code cache, thread stacks and
    // GC structures, measured under load.
    long overhead = 200;

    assertThat(heap + buffers + overhead).isBetween(limit * 8 / 10, limit * 95 / 100);
    assertThat(image).contains("-XX:+AlwaysActAsServerClassMachine");
  }

  private static long mebibytes(Quantity quantity) {
    return quantity.getNumericalAmount().longValueExact() >> 20;
  }

  private static long number(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    assertThat(matcher.find()).as(pattern).isTrue();
    return Long.parseLong(matcher.group(1));
  }

  @Test
  void unhealthyPodsDoNotBlockKubernetesNodeDrain() {
    assertThat(manifests.only(PodDisruptionBudget.class).getSpec())
        .satisfies(
            budget -> {
              assertThat(budget.getMaxUnavailable().getIntVal()).isEqualTo(1);
              assertThat(budget.getUnhealthyPodEvictionPolicy()).isEqualTo("AlwaysAllow");
            });
  }

  @Test
  void unauthenticatedPortsAreReachableOnlyFromMeshNodes() {
    NetworkPolicySpec policy = manifests.only(NetworkPolicy.class).getSpec();
    Map<Boolean, List<String>> open =
        policy.getIngress().stream()
            .collect(
                Collectors.partitioningBy(
                    rule -> rule.getFrom().isEmpty(),
                    Collectors.flatMapping(
                        rule -> rule.getPorts().stream().map(port -> port.getPort().getStrVal()),
                        Collectors.toList())));

    assertThat(policy.getPodSelector().getMatchLabels()).isEqualTo(SELECTOR);
    assertThat(policy.getIngress())
        .flatExtracting(NetworkPolicyIngressRule::getFrom)
        .extracting(from -> from.getPodSelector().getMatchLabels())
        .containsExactly(SELECTOR, MESH);
    assertThat(open.get(true)).containsExactlyInAnyOrder("http", "admin");
    assertThat(open.get(false)).containsExactlyInAnyOrder("cluster", "link", "contact");
    assertThat(open.values().stream().flatMap(List::stream))
        .containsExactlyInAnyOrderElementsOf(ports().keySet());
  }

  @Test
  void autoscalerKeepsTheReplicasAndUsesExportedMetric() throws IOException {
    HorizontalPodAutoscalerSpec autoscaler = Manifests.autoscaler().getSpec();
    String adapter = Manifests.text("autoscaling/prometheus-adapter.yaml");
    Matcher series = Pattern.compile("seriesQuery: (\\w+)_sum\\{").matcher(adapter);

    assertThat(autoscaler.getScaleTargetRef().getName())
        .isEqualTo(manifests.only(Deployment.class).getMetadata().getName());
    assertThat(autoscaler.getMinReplicas())
        .isEqualTo(manifests.only(Deployment.class).getSpec().getReplicas());
    assertThat(autoscaler.getMetrics())
        .singleElement()
        .satisfies(
            metric ->
                assertThat(adapter).contains("as: " + metric.getPods().getMetric().getName()));
    assertThat(series.find()).isTrue();
    assertThat(Files.readString(Path.of("../..", "docs", "reference", "metrics.md")))
        .contains("| `" + series.group(1) + "` | histogram |");
  }

  @Test
  void nodeAcceptsConfigurationEnvironmentAndSecrets(@TempDir Path folder) throws Exception {
    Manifests.generateSecrets(folder);
    Path labels =
        Files.writeString(folder.resolve("labels"), "app.kubernetes.io/version=\"1.0.0\"\n");
    Findings findings = new Findings();

    NodeSettings settings = NodeSettings.load(configuration(labels), variables(), findings);

    findings.addAll(TlsSettings.check(settings, InstantSource.system()));
    assertThat(findings.list()).isEmpty();
    assertThat(settings.tls().secrets()).isPresent();
    assertThat(settings.admin().tls()).isTrue();
    assertThat(settings.admin().tokenFile())
        .hasValueSatisfying(file -> assertThat(file).content().hasLineCount(3));
    assertThat(settings.cluster().discovery().method()).isEqualTo("kubernetes");
    assertThat(settings.node().bindHost()).isEqualTo("0.0.0.0");
    assertThat(settings.node().version()).isEqualTo("1.0.0");
    assertThat(ports())
        .containsEntry("cluster", settings.cluster().port())
        .containsEntry("link", settings.link().port())
        .containsEntry("http", settings.ingress().port().getAsInt())
        .containsEntry("admin", settings.admin().port())
        .containsEntry(
            configuration(labels).getString("actormesh.discovery.port-name"),
            settings.cluster().contactPort());
    assertThat(settings.policies().directory()).hasValueSatisfying(this::assertWritable);
    assertThat(configuration(labels).getInt("actormesh.discovery.required-nodes")).isEqualTo(1);
  }

  /**
   * Asserts that the directory is on a writable volume, because the root file system is read-only.
   */
  private void assertWritable(Path directory) {
    assertThat(manifests.container().getVolumeMounts())
        .filteredOn(mount -> directory.startsWith(mount.getMountPath()))
        .singleElement()
        .satisfies(
            mount -> {
              assertThat(mount.getReadOnly()).isNull();
              assertThat(manifests.pod().getVolumes())
                  .filteredOn(volume -> volume.getName().equals(mount.getName()))
                  .singleElement()
                  .satisfies(volume -> assertThat(volume.getEmptyDir()).isNotNull());
            });
  }

  private Config configuration(Path labels) {
    String text =
        manifests
            .only(ConfigMap.class)
            .getData()
            .get("application.conf")
            .replace(secretsMountPath(), labels.getParent().toString());
    return ConfigFactory.parseString(
            text, ConfigParseOptions.defaults().setOriginDescription("application.conf"))
        .withValue("actormesh.node.labels-file", ConfigValueFactory.fromAnyRef(labels.toString()))
        .withFallback(ConfigFactory.defaultReference())
        .resolve();
  }

  /** Returns the path at which the pod mounts the files generated by {@code make-secrets}. */
  private String secretsMountPath() {
    assertThat(manifests.pod().getVolumes())
        .filteredOn(volume -> volume.getName().equals("admin"))
        .flatExtracting(volume -> volume.getProjected().getSources())
        .extracting(source -> source.getSecret().getName())
        .hasSize(3)
        .allSatisfy(name -> assertThat(kustomization).contains("name: " + name));
    return manifests.container().getVolumeMounts().stream()
        .filter(mount -> mount.getName().equals("admin"))
        .map(VolumeMount::getMountPath)
        .findFirst()
        .orElseThrow();
  }

  /** Returns the container's environment variables, with sample values for the field references. */
  private Map<String, String> variables() {
    Map<String, String> references =
        Map.of(
            "metadata.name",
            "greeter-7d9f-x2x4p",
            "status.podIP",
            "10.1.2.3",
            "metadata.labels['actormesh.io/mesh']",
            "greeter");
    Map<String, String> variables = new TreeMap<>();
    for (EnvVar each : manifests.container().getEnv()) {
      variables.put(
          each.getName(),
          each.getValue() != null
              ? each.getValue()
              : references.get(each.getValueFrom().getFieldRef().getFieldPath()));
    }
    return variables;
  }

  private Map<String, Integer> ports() {
    return manifests.container().getPorts().stream()
        .collect(Collectors.toMap(ContainerPort::getName, ContainerPort::getContainerPort));
  }

  /**
   * Asserts that the object has no unknown fields, which the API model stores as additional
   * properties.
   */
  private static void assertNoUnknownFields(Object value, String path) throws Exception {
    if (value instanceof Collection<?> elements) {
      for (Object element : elements) {
        assertNoUnknownFields(element, path + "[]");
      }
    } else if (value != null && value.getClass().getName().startsWith("io.fabric8.")) {
      assertNoUnknownFieldsInBean(value, path);
    }
  }

  private static void assertNoUnknownFieldsInBean(Object value, String path) throws Exception {
    for (Method method : value.getClass().getMethods()) {
      boolean getter = method.getName().startsWith("get") && method.getParameterCount() == 0;
      if (method.getName().equals("getAdditionalProperties")) {
        assertThat((Map<?, ?>) method.invoke(value)).as(path).isEmpty();
      } else if (getter && method.getDeclaringClass() != Object.class) {
        assertNoUnknownFields(method.invoke(value), path + "." + method.getName().substring(3));
      }
    }
  }
}
