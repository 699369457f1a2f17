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
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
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

  private static final String CHECKSUM = "checksum/configuration";

  private static final List<String> GREETER =
      List.of("--set", "image=greeter:1.0.0", "--set", "version=1.0.0");

  private static final Path CHART = Path.of("../../deploy/helm");

  @TempDir Path folder;

  @Test
  void greeterReleaseMatchesKustomizeManifests() throws Exception {
    Map<String, HasMetadata> expected = byKindAndName(Manifests.read());
    Manifests rendered = render("greeter", List.of());
    Map<String, HasMetadata> actual = byKindAndName(rendered);

    assertThat(actual).containsOnlyKeys(expected.keySet());
    assertThat(settings(rendered)).isEqualTo(settings(Manifests.read()));
    actual.remove("ConfigMap greeter");
    template(rendered).getMetadata().getAnnotations().remove(CHECKSUM);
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
    assertThat(settings(rendered).getInt("actormesh.discovery.required-nodes")).isEqualTo(5);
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
    "version: 20261231.10, in quotes",
    "version: 12345678901234567890, in quotes"
  })
  void rejectsUnknownValuesAndInexactNumbers(String value, String message) throws Exception {
    assertThat(helmTemplate(withFile(CHART, "image: shop\n" + value), 1)).contains(message);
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
    Path copy = Files.createDirectory(folder.resolve("charts")).resolve("actormesh-service");
    try (Stream<Path> files = Files.walk(CHART)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(CHART.relativize(file)));
      }
    }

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
        .containsOnlyKeys(CHECKSUM, "scrape");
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

  private static PodTemplateSpec template(Manifests manifests) {
    return manifests.only(Deployment.class).getSpec().getTemplate();
  }

  private static Config settings(Manifests manifests) {
    return ConfigFactory.parseString(
        manifests.only(ConfigMap.class).getData().get("application.conf"));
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
