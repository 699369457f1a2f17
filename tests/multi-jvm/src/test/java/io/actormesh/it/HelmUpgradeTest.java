package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.EarlierRelease;
import io.actormesh.test.UsesRelease;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades an installation of the previous release's chart, and rolls it back. The API server
 * rejects a change to an immutable field, and the chart rejects a stored value that it lacks.
 */
@Tag("release")
class HelmUpgradeTest {

  private static final String CHART = Path.of("../../deploy/helm").toAbsolutePath().toString();

  @Test
  @UsesRelease
  void upgradeWithTheStoredValuesAndRollbackKeepAllObjects(
      EarlierRelease release, @TempDir Path folder) throws Exception {
    String releasedChart = release.sources().resolve("deploy/helm").toString();
    try (ApiServer server = ApiServer.start(folder)) {
      server.helm("install", "shop", releasedChart, "--set=image=shop:1.0.0,version=1.0.0");
      String installed = objects(server);

      server.helm(
          "upgrade", "shop", CHART, "--reuse-values", "--set=image=shop:2.0.0,version=2.0.0");
      assertThat(image(server)).isEqualTo("shop:2.0.0");
      assertThat(objects(server)).isEqualTo(installed);

      server.helm("rollback", "shop", "1");
      assertThat(image(server)).isEqualTo("shop:1.0.0");
      assertThat(objects(server)).isEqualTo(installed);
    }
  }

  /** Returns the UIDs of the objects on which running pods depend. */
  private static String objects(ApiServer server) {
    return server.kubectl(
        "get", "deployments,services,roles,rolebindings", "-o=jsonpath={.items[*].metadata.uid}");
  }

  private static String image(ApiServer server) {
    return server.kubectl(
        "get", "deployment/shop", "-o=jsonpath={.spec.template.spec.containers[0].image}");
  }
}
