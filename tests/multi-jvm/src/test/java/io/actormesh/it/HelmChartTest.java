package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.test.InstalledServers;
import io.actormesh.test.Prerequisites;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Renders the Helm chart and compares the result with the Kustomize manifests. */
@Tag("extended")
class HelmChartTest {

  private static final String CHECKSUM = "checksum/configuration";

  private static final List<String> GREETER =
      List.of("--set", "image=greeter:1.0.0", "--set", "version=1.0.0");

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

  @ParameterizedTest
  @ValueSource(
      strings = {"resources.limits.memory=2Gi", "resources.limits.cpu=2", "resources=null"})
  void onlyASmallPodWithoutACpuLimitRestrictsTheThreadsOfTheJvm(String value) throws Exception {
    assertThat(template(render("greeter", List.of("--set", value))).toString())
        .contains("MaxDirectMemorySize")
        .doesNotContain("ParallelGCThreads");
  }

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
    Optional<Path> helm = InstalledServers.findExecutable("helm", "kubernetes/bin");
    Prerequisites.require(helm.isPresent(), "Helm");
    List<String> command = new ArrayList<>(List.of(helm.get().toString(), "template", release));
    command.add(Path.of("../..", "deploy", "helm").toString());
    command.addAll(GREETER);
    command.addAll(values);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return new Manifests(Manifests.objects(output).toList());
  }
}
