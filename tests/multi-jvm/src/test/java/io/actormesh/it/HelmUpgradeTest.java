package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a release whose pods mount a ConfigMap, as those of Preview 7's chart do. */
@Tag("full")
class HelmUpgradeTest {

  private static final String CHART = Path.of("../../deploy/helm").toAbsolutePath().toString();
  private static final String IMAGE = "--set=image=shop:1.0.0,version=1.0.0";

  @TempDir Path folder;

  @Test
  void formerPodsKeepTheirConfigMapUntilItIsDeleted() throws Exception {
    try (ApiServer server = ApiServer.start(Files.createDirectory(folder.resolve("server")))) {
      server.helm("install", "shop", formerChart(), IMAGE);
      String former = configMap(server);
      assertThat(former).contains("token-file");

      server.helm("upgrade", "shop", CHART, "--reuse-values", "--set=configuration=typo");
      assertThat(configMap(server)).isEqualTo(former);
      assertThat(firstVolume(server)).contains("downwardAPI").doesNotContain("configMap");

      server.helm("upgrade", "shop", CHART, IMAGE);
      assertThat(configMap(server)).isEqualTo(former);

      server.kubectl("delete", "configmap", "shop");
      server.helm("upgrade", "shop", CHART, IMAGE);
      assertThat(configMap(server)).isEmpty();

      server.helm("rollback", "shop", "1");
      assertThat(configMap(server)).isEqualTo(former);
      assertThat(firstVolume(server)).contains("configMap").doesNotContain("downwardAPI");
    }
  }

  private static String configMap(ApiServer server) {
    return server.kubectl("get", "configmap/shop", "--ignore-not-found", "-o=jsonpath={.data}");
  }

  private static String firstVolume(ApiServer server) {
    return server.kubectl("get", "deployment/shop", "-o=jsonpath={.spec.template.spec.volumes[0]}");
  }

  /** Writes a chart with the ConfigMap, the volume and the selector of Preview 7. */
  private String formerChart() throws IOException {
    Path chart = Files.createDirectory(folder.resolve("former"));
    Files.writeString(
        chart.resolve("Chart.yaml"), "{ apiVersion: v2, name: former, version: 1.0.0 }");
    Files.copy(Path.of(CHART, "values.yaml"), chart.resolve("values.yaml"));
    Files.writeString(
        Files.createDirectory(chart.resolve("templates")).resolve("objects.yaml"),
        """
        apiVersion: v1
        kind: ConfigMap
        metadata: { name: shop }
        data: { application.conf: actormesh.admin.token-file = /etc/mesh-admin/tokens }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: shop }
        spec:
          selector: { matchLabels: { app: shop } }
          template:
            metadata: { labels: { app: shop } }
            spec:
              containers: [{ name: shop, image: shop }]
              volumes: [{ name: configuration, configMap: { name: shop } }]
        """);
    return chart.toString();
  }
}
