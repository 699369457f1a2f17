package com.example.hello;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.CapturedLogs;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies that the guide's configuration causes no warning. */
@Tag("extended")
class GuideSettingsTest {

  @Test
  void productionSettingsCauseNoWarning(@TempDir Path folder) throws IOException {
    Path keys = Files.writeString(folder.resolve("api-keys"), "frontend " + "0".repeat(64));
    Path secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef".repeat(4));
    Config options =
        ConfigFactory.parseMap(
            Map.of(
                "actormesh.node.version",
                "1.0-SNAPSHOT",
                "actormesh.ingress.auth.api-keys.file",
                keys.toString()));

    var warnings =
        Application.node(MeshNode.builder())
            .config(options.withFallback(ConfigFactory.parseString(applicationConf())))
            .environment(
                Map.of(
                    "MESH_PROFILE",
                    "prod",
                    "MESH_NODE",
                    "a",
                    "MESH_SECRET_FILE",
                    secret.toString(),
                    "MESH_HOST",
                    "10.0.0.6",
                    "MESH_LINK_PORT",
                    "7356",
                    "MESH_ARBITER",
                    "postgresql",
                    "MESH_STATE_URL",
                    "jdbc:postgresql://db:5432/hello"))
            .validate();

    assertThat(warnings).isEmpty();
  }

  /** The node denies calls by default, as in production, so that it reports any exemption. */
  @Test
  void nodeReportsNoExemptionAndNoInferredUser() throws IOException {
    try (CapturedLogs logs = CapturedLogs.of("io.actormesh.runtime.node").start();
        MeshCluster mesh =
            MeshCluster.builder()
                .nodes(1)
                .config(applicationConf() + "actormesh.services.default.access.default = deny")
                .each((node, index) -> Application.node(node))
                .start()) {
      assertThat(mesh.node(0).ready()).isTrue();
      assertThat(logs.messages(Level.WARN)).isEmpty();
    }
  }

  private static String applicationConf() throws IOException {
    String page = Files.readString(Path.of("../../docs/getting-started/production.md"));
    return page.replaceFirst("(?s).*```hocon\n(.*?)```.*", "$1");
  }
}
