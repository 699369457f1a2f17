package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.test.InstalledServers;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.Role;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds {@code deploy/kubernetes} with Kustomize. */
@Tag("full")
@Needs("kubernetes")
class KustomizationTest {

  @Test
  void copiesTheMeshLabelAndNamesTheConfigMapByItsContent(@TempDir Path folder) throws Exception {
    Manifests.copy(folder);
    Manifests before = kustomize(folder);
    Path deployment = folder.resolve("deployment.yaml");
    Files.writeString(
        deployment, Files.readString(deployment).replace("mesh: greeter", "mesh: web-shop"));
    Files.writeString(folder.resolve("application.conf"), "a = 1\n", StandardOpenOption.APPEND);

    Manifests after = kustomize(folder);

    ConfigMap generated = after.only(ConfigMap.class);
    assertThat(generated.getMetadata().getName())
        .isNotEqualTo(before.only(ConfigMap.class).getMetadata().getName())
        .isEqualTo(after.pod().getVolumes().get(0).getConfigMap().getName());
    assertThat(after.all(Secret.class))
        .extracting(secret -> secret.getMetadata().getName())
        .containsExactlyInAnyOrder(
            "greeter-mesh-secret", "greeter-admin-tls", "greeter-admin-tokens");
    assertThat(after.only(Role.class).getRules())
        .flatExtracting(PolicyRule::getResourceNames)
        .containsExactly("actormesh-web-shop");
    assertThat(after.only(NetworkPolicy.class).getSpec().getIngress().get(0).getFrom())
        .extracting(from -> from.getPodSelector().getMatchLabels())
        .containsExactly(Map.of("app", "greeter"), Map.of("actormesh.io/mesh", "web-shop"));
    assertThat(
            ConfigFactory.parseString(generated.getData().get("application.conf"))
                .withFallback(ConfigFactory.parseMap(Map.of("POD_MESH_LABEL", "web-shop")))
                .resolve()
                .getString("actormesh.cluster.name"))
        .isEqualTo("web-shop");
  }

  private static Manifests kustomize(Path folder) {
    Optional<Path> kubectl = InstalledServers.findExecutable("kubectl", "kubernetes/bin");
    Prerequisites.require(kubectl.isPresent(), "kubectl");
    String yaml = Program.of(kubectl.get(), "kustomize", folder.toString()).run().assertExitCode(0);
    return new Manifests(Manifests.objects(yaml).toList());
  }
}
