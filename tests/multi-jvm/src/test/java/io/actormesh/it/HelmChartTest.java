package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.test.InstalledServers;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressSpec;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Renders the Helm chart and compares the result with the Kustomize manifests. */
@Tag("extended")
@Needs("helm")
class HelmChartTest {

  private static final String CONFIGURATION = "actormesh.io/configuration";
  private static final String MESH = "actormesh.io/mesh";

  private static final List<String> GREETER =
      List.of("--set", "image=greeter:1.0.0", "--set", "version=1.0.0");

  private static final Path CHART = Path.of("../../deploy/helm");

  @TempDir Path folder;

  @Test
  void greeterReleaseMatchesKustomizeManifests() throws Exception {
    Manifests manifests = Manifests.read();
    Map<String, HasMetadata> expected = byKindAndName(manifests);
    Manifests rendered = render("greeter", List.of());
    Map<String, HasMetadata> actual = byKindAndName(rendered);

    // Only the manifests, which are those of the greeter, open the ingress.
    assertThat(settings(rendered))
        .isEqualTo(
            ConfigFactory.parseString(Manifests.text("application.conf"))
                .resolve()
                .withoutPath("actormesh.ingress"));
    assertThat(rendered.pod().getVolumes().remove(0).getDownwardAPI().getItems())
        .extracting(file -> file.getPath() + " " + file.getFieldRef().getFieldPath())
        .containsExactly("application.conf metadata.annotations['" + CONFIGURATION + "']");
    // The two differ only in how the configuration and the name of the mesh reach the pod.
    template(rendered).getMetadata().getAnnotations().remove(CONFIGURATION);
    expected.remove("ConfigMap greeter");
    manifests.pod().getVolumes().remove(0);
    manifests.container().getEnv().removeIf(each -> each.getName().equals("POD_MESH_LABEL"));
    assertThat(actual).containsOnlyKeys(expected.keySet());
    actual.forEach((key, object) -> assertThat(object).as(key).isEqualTo(expected.get(key)));
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(
      strings = {"resources.limits.memory=2Gi", "resources.limits.cpu=2", "resources=null"})
  void onlyASmallPodWithoutACpuLimitRestrictsTheThreadsOfTheJvm(String value) throws Exception {
    assertThat(template(render("greeter", List.of("--set", value))).toString())
        .contains("MaxDirectMemorySize")
        .doesNotContain("ParallelGCThreads");
  }

  @Tag("full")
  @Test
  void omitsReplicasWhenAutoscalingIsEnabled() throws Exception {
    Manifests rendered = render("greeter", List.of("--set", "autoscaling.enabled=true"));

    assertThat(rendered.only(HorizontalPodAutoscaler.class)).isEqualTo(Manifests.autoscaler());
    assertThat(rendered.only(Deployment.class).getSpec().getReplicas()).isNull();
  }

  @Test
  void usesNameReplicasAndSettingsOfRelease() throws Exception {
    Manifests rendered =
        render(
            "shop",
            List.of("--set", "replicas=5", "--set", "configuration=actormesh.drain.patience = 9s"));

    assertThat(rendered.objects())
        .allMatch(each -> each.getMetadata().getName().startsWith("shop"));
    assertThat(rendered.only(Deployment.class).getSpec().getReplicas()).isEqualTo(5);
    assertThat(settings(rendered).getInt("actormesh.discovery.required-nodes")).isEqualTo(1);
    assertThat(settings(rendered).getString("actormesh.discovery.name")).isEqualTo("shop");
    assertThat(settings(rendered).getString("actormesh.drain.patience")).isEqualTo("9s");
  }

  @Tag("full")
  @Test
  void arbiterReplacesTheKubernetesLookupOnlyOnRequest() throws Exception {
    Config beside = settings(render("shop", List.of("--set", "arbiter=postgresql")));
    Config alone =
        settings(render("shop", List.of("--set", "arbiter=postgresql,discovery=arbiter")));

    assertThat(List.of(beside, alone))
        .allMatch(each -> each.getString("actormesh.cluster.arbiter").equals("postgresql"));
    assertThat(beside.getString("actormesh.discovery.method")).isEqualTo("kubernetes");
    assertThat(alone.getObject("actormesh.discovery")).containsOnlyKeys("join-timeout");
  }

  @Tag("full")
  @Test
  void configurationChangeChangesPodTemplate() throws Exception {
    List<String> changed = List.of("--set", "configuration=actormesh.drain.patience = 9s");

    assertThat(template(render("greeter", changed)))
        .isNotEqualTo(template(render("greeter", List.of())))
        .isEqualTo(template(render("greeter", changed)));
  }

  @Test
  void volumesAndPullSecretsReachThePod() throws Exception {
    String values =
        "imagePullSecrets[0].name=registry,volumes[0].name=db,volumes[0].secret.secretName=db,"
            + "volumeMounts[0].name=db,volumeMounts[0].mountPath=/etc/db";

    PodSpec pod = template(render("greeter", List.of("--set", values))).getSpec();

    assertThat(pod.getImagePullSecrets().get(0).getName()).isEqualTo("registry");
    assertThat(pod.getVolumes()).extracting(Volume::getName).contains("configuration", "db");
    assertThat(pod.getContainers().get(0).getVolumeMounts())
        .extracting(VolumeMount::getMountPath)
        .contains("/tmp", "/etc/db");
  }

  @Tag("full")
  @Test
  void installsTheAlertingRulesAndTheDashboard() throws Exception {
    Path files = Path.of("../../deploy/helm/monitoring");
    Map<String, HasMetadata> objects =
        byKindAndName(
            render(
                "shop",
                List.of("--set", "prometheusRule.enabled=true,grafanaDashboard.enabled=true")));

    assertThat((GenericKubernetesResource) objects.get("PrometheusRule shop"))
        .extracting(rule -> rule.getAdditionalProperties().get("spec"))
        .isEqualTo(
            new KubernetesSerialization()
                .unmarshal(Files.readString(files.resolve("alerts.yaml")), Map.class));
    assertThat((ConfigMap) objects.get("ConfigMap shop-dashboard"))
        .extracting(ConfigMap::getData)
        .isEqualTo(Map.of("actormesh.json", Files.readString(files.resolve("dashboard.json"))));
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(strings = {"7", "1.5", "20261231", "20261231235959"})
  void rendersANumericVersionExactly(String version) throws Exception {
    assertThat(
            template(renderFile(CHART, "image: shop\nversion: " + version))
                .getMetadata()
                .getLabels())
        .containsEntry("app.kubernetes.io/version", version);
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({
    "replicaCount: 2, replicaCount",
    "autoscaling: { minReplicas: 2 }, minReplicas",
    "nodeSelector: [ssd], nodeSelector",
    "admin: { tokenSecret: a }, tokenSecret",
    "'serviceMonitor: { enabled: true, tlsConfig: { caFile: a } }', insecureSkipVerify",
    "mesh: Web_Shop, mesh",
    "serviceAccount: { create: false }, serviceAccount.name",
    "ingress: { enabled: true }, ingress.hosts",
    "service: { type: Public }, type",
    "livenessProbe: { period: 5 }, period",
    "version: 20261231.10, in quotes",
    "version: 12345678901234567890, in quotes"
  })
  void rejectsUnknownValuesAndInexactNumbers(String value, String message) throws Exception {
    String required = value.startsWith("version") ? "image: shop\n" : "image: shop\nversion: 1\n";

    assertThat(helmTemplate(withFile(CHART, required + value), 1)).contains(message);
  }

  @Tag("full")
  @Test
  void acceptsLooselyTypedValuesAlsoAsASubchart() throws Exception {
    String values =
        """
        { image: shop, version: 2, replicas: "5", quietPeriodSeconds: 2.5, env: null, javaOptions: "",
          configuration: null, resources: { limits: null }, enabled: true, global: { region: eu },
          autoscaling: { enabled: "true", maxReplicas: "7", callsInWork: 1.5 } }
        """;
    Files.writeString(
        folder.resolve("Chart.yaml"),
        """
        { apiVersion: v2, name: parent, version: 1.0.0,
          dependencies: [{ name: actormesh-service, version: 0.0.0, alias: mesh, condition: mesh.enabled }] }
        """);
    copyAsSubchart();

    assertThat(List.of(renderFile(CHART, values), renderFile(folder, "mesh: " + values)))
        .allMatch(each -> each.only(HorizontalPodAutoscaler.class).getSpec().getMinReplicas() == 5);
  }

  @Tag("full")
  @Test
  void podSettingsReachThePodAndKeepTheOtherDefaults() throws Exception {
    Manifests rendered =
        renderFile(
            CHART,
            """
            image: shop
            version: 1.0.0
            imagePullPolicy: Always
            envFrom: [{ secretRef: { name: db } }]
            podLabels: { app: other, build: 20261231 }
            podAnnotations: { scrape: true }
            serviceAccount: { annotations: { role: shop } }
            nodeSelector: { disk: ssd }
            affinity: { podAntiAffinity: {} }
            priorityClassName: high
            initContainers: [{ name: migrate }]
            extraContainers: [{ name: proxy }]
            tolerations: [{ key: node.kubernetes.io/not-ready, effect: NoExecute, tolerationSeconds: 5 }]
            topologySpreadConstraints: [{ topologyKey: rack }]
            podSecurityContext: { fsGroup: 1000680000 }
            securityContext: { readOnlyRootFilesystem: false }
            """);
    PodSpec pod = rendered.pod();
    Container node = pod.getContainers().get(0);

    assertThat(template(rendered).getMetadata().getLabels())
        .containsEntry("app", "shop")
        .containsEntry("build", "20261231");
    assertThat(template(rendered).getMetadata().getAnnotations())
        .containsOnlyKeys(CONFIGURATION, "scrape");
    assertThat(rendered.only(ServiceAccount.class).getMetadata().getAnnotations())
        .containsEntry("role", "shop");
    assertThat(pod.getNodeSelector()).containsEntry("disk", "ssd");
    assertThat(pod.getAffinity().getPodAntiAffinity()).isNotNull();
    assertThat(pod.getPriorityClassName()).isEqualTo("high");
    assertThat(pod.getInitContainers()).hasSize(1);
    assertThat(pod.getContainers()).extracting(Container::getName).containsExactly("shop", "proxy");
    assertThat(pod.getTolerations())
        .extracting(Toleration::getTolerationSeconds)
        .containsExactly(5L, 60L);
    assertThat(pod.getTopologySpreadConstraints()).hasSize(1);
    assertThat(pod.getSecurityContext().getFsGroup()).isEqualTo(1000680000L);
    assertThat(pod.getSecurityContext().getRunAsNonRoot()).isTrue();
    assertThat(node.getSecurityContext().getReadOnlyRootFilesystem()).isFalse();
    assertThat(node.getImagePullPolicy()).isEqualTo("Always");
    assertThat(node.getEnvFrom()).hasSize(1);
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(strings = {"replicas=1", "autoscaling.enabled=true"})
  void scalingKeepsThePodTemplate(String value) throws Exception {
    assertThat(template(render("shop", List.of("--set", value))))
        .isEqualTo(template(render("shop", List.of())));
  }

  @Tag("full")
  @Test
  void javaOptionsReplaceTheLimitOnDirectMemoryUnlessTheyResizeTheHeap() throws Exception {
    assertThat(jvmOptions("-XX:MaxRAMPercentage=60 -Dnote=a: #b"))
        .startsWith("-Dconfig.file=")
        .endsWith(" -XX:MaxDirectMemorySize=128m -XX:MaxRAMPercentage=60 -Dnote=a: #b");
    for (String value : List.of("-Dnote=a", "", "null")) {
      assertThat(jvmOptions(value)).doesNotContain("MaxDirectMemorySize");
    }
  }

  private String jvmOptions(String javaOptions) throws Exception {
    Container node = render("shop", List.of("--set", "javaOptions=" + javaOptions)).container();
    return node.getEnv().get(node.getEnv().size() - 1).getValue();
  }

  @Tag("full")
  @Test
  void meshNamesTheClusterTheLabelTheLeaseAndThePeers() throws Exception {
    Manifests canary = render("canary", List.of("--set", "mesh=shop"));

    assertThat(settings(canary).getString("actormesh.cluster.name")).isEqualTo("shop");
    assertThat(settings(canary).getString("actormesh.discovery.name")).isEqualTo("canary");
    assertThat(template(canary).getMetadata().getLabels()).containsEntry(MESH, "shop");
    assertThat(selector(canary.only(Deployment.class))).isEqualTo(Map.of("app", "canary"));
    assertThat(canary.only(Role.class).getRules())
        .flatExtracting(PolicyRule::getResourceNames)
        .containsExactly("actormesh-shop");
    assertThat(canary.only(NetworkPolicy.class).getSpec().getIngress().get(0).getFrom())
        .extracting(from -> from.getPodSelector().getMatchLabels())
        .containsExactly(Map.of("app", "canary"), Map.of(MESH, "shop"));
  }

  /** With {@code --reuse-values}, Helm omits the defaults that the former chart did not have. */
  @Tag("full")
  @Test
  void absentValuesRenderLikeTheirDefaults() throws Exception {
    String absent =
        Stream.of(
                "nameOverride",
                "fullnameOverride",
                "mesh",
                "args",
                "commonLabels",
                "serviceAccount",
                "rbac",
                "networkPolicy",
                "service",
                "ingress",
                "strategy",
                "startupProbe",
                "readinessProbe",
                "livenessProbe")
            .map(name -> name + "=null")
            .collect(Collectors.joining(","));

    assertThat(render("shop", List.of("--set", absent))).isEqualTo(render("shop", List.of()));
  }

  @Tag("full")
  @Test
  void parentChartCanUseTheChartTwice() throws Exception {
    Files.writeString(
        folder.resolve("Chart.yaml"),
        """
        { apiVersion: v2, name: parent, version: 1.0.0, dependencies: [
          { name: actormesh-service, version: 0.0.0, alias: orders },
          { name: actormesh-service, version: 0.0.0, alias: billing }] }
        """);
    Files.writeString(
        Files.createDirectory(folder.resolve("templates")).resolve("_helpers.tpl"),
        "{{ define \"labels\" }}{ team: web }{{ end }}");
    copyAsSubchart();

    Manifests rendered =
        renderFile(
            folder,
            """
            orders: { image: orders, version: 1, nameOverride: orders }
            billing: { image: billing, version: 1, fullnameOverride: billing }
            """);

    assertThat(byKindAndName(rendered))
        .hasSize(16)
        .containsKeys("Service shop-orders-nodes", "Role billing-finds-nodes");
    assertThat(rendered.all(Deployment.class))
        .allMatch(
            each -> "shop".equals(each.getSpec().getTemplate().getMetadata().getLabels().get(MESH)))
        .extracting(HelmChartTest::selector)
        .containsExactlyInAnyOrder(Map.of("app", "shop-orders"), Map.of("app", "billing"));
  }

  @Tag("full")
  @Test
  void usualValuesReachTheirObjects() throws Exception {
    Manifests rendered =
        renderFile(
            CHART,
            """
            image: shop
            version: 1.0.0
            args: [--verbose]
            commonLabels: { team: web, build: 20261231, app: other }
            serviceAccount: { create: false, name: existing }
            networkPolicy: { enabled: false }
            serviceMonitor: { enabled: true }
            service: { type: NodePort, port: 8000, nodePort: 30080, appProtocol: kubernetes.io/h2c }
            ingress: { enabled: true, className: nginx, hosts: [{ host: shop.example.com }] }
            strategy: { rollingUpdate: { maxSurge: 50% } }
            readinessProbe: { periodSeconds: 7 }
            livenessProbe: { tcpSocket: { port: admin } }
            """);
    Deployment deployment = rendered.only(Deployment.class);
    Container node = rendered.container();
    ServiceSpec service = rendered.all(Service.class).get(0).getSpec();
    IngressSpec ingress = rendered.only(Ingress.class).getSpec();
    Map<String, String> labels = Map.of("app", "shop", "team", "web", "build", "20261231");

    assertThat(rendered.objects()).allMatch(each -> each.getMetadata().getLabels().equals(labels));
    assertThat(template(rendered).getMetadata().getLabels()).containsAllEntriesOf(labels);
    assertThat(selector(deployment))
        .isEqualTo(Map.of("app", "shop"))
        .isEqualTo(service.getSelector());
    assertThat(byKindAndName(rendered))
        .doesNotContainKeys("ServiceAccount existing", "ServiceAccount shop", "NetworkPolicy shop");
    assertThat(rendered.pod().getServiceAccountName())
        .isEqualTo("existing")
        .isEqualTo(rendered.only(RoleBinding.class).getSubjects().get(0).getName());
    assertThat(service.getType()).isEqualTo("NodePort");
    assertThat(service.getPorts().get(0))
        .extracting(ServicePort::getPort, ServicePort::getNodePort, ServicePort::getAppProtocol)
        .containsExactly(8000, 30080, "kubernetes.io/h2c");
    assertThat(ingress.getIngressClassName()).isEqualTo("nginx");
    assertThat(ingress.getRules().get(0).getHttp().getPaths())
        .extracting(path -> path.getPath() + " " + path.getBackend().getService().getName())
        .containsExactly("/ shop");
    assertThat(deployment.getSpec().getStrategy().getRollingUpdate())
        .extracting(
            update -> update.getMaxSurge().getStrVal(),
            update -> update.getMaxUnavailable().getIntVal())
        .containsExactly("50%", 0);
    assertThat(node.getArgs()).containsExactly("--verbose");
    assertThat(node.getReadinessProbe().getPeriodSeconds()).isEqualTo(7);
    assertThat(node.getReadinessProbe().getHttpGet().getPath()).isEqualTo("/health/ready");
    assertThat(node.getLivenessProbe().getHttpGet()).isNull();
  }

  private void copyAsSubchart() throws IOException {
    Path copy = Files.createDirectory(folder.resolve("charts")).resolve("actormesh-service");
    try (Stream<Path> files = Files.walk(CHART)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(CHART.relativize(file)));
      }
    }
  }

  private static Map<String, String> selector(Deployment deployment) {
    return deployment.getSpec().getSelector().getMatchLabels();
  }

  private static PodTemplateSpec template(Manifests manifests) {
    return manifests.only(Deployment.class).getSpec().getTemplate();
  }

  private static Config settings(Manifests manifests) {
    return ConfigFactory.parseString(
        template(manifests).getMetadata().getAnnotations().get(CONFIGURATION));
  }

  private static Map<String, HasMetadata> byKindAndName(Manifests manifests) {
    return manifests.objects().stream()
        .collect(
            Collectors.toMap(
                each -> each.getKind() + " " + each.getMetadata().getName(), Function.identity()));
  }

  private static Manifests render(String release, List<String> values)
      throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of(release, CHART.toString()));
    arguments.addAll(GREETER);
    arguments.addAll(values);
    return new Manifests(Manifests.objects(helmTemplate(arguments, 0)).toList());
  }

  private Manifests renderFile(Path chart, String values) throws Exception {
    return new Manifests(Manifests.objects(helmTemplate(withFile(chart, values), 0)).toList());
  }

  private List<String> withFile(Path chart, String values) throws IOException {
    return List.of(
        "shop",
        chart.toString(),
        "-f",
        Files.writeString(folder.resolve("custom.yaml"), values).toString());
  }

  private static String helmTemplate(List<String> arguments, int exitCode) {
    Optional<Path> helm = InstalledServers.findExecutable("helm", "kubernetes/bin");
    Prerequisites.require(helm.isPresent(), "Helm");
    return Program.of(helm.get(), "template").arguments(arguments).run().assertExitCode(exitCode);
  }
}
