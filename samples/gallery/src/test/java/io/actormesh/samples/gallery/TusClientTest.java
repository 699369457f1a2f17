package io.actormesh.samples.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.InstalledServers;
import io.actormesh.test.ModuleFiles;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.testkit.MeshCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the gallery's resumable uploads with tus-js-client. */
@Tag("release")
@Needs("node_http")
class TusClientTest {
  @Test
  void resumesAnInterruptedUpload(@TempDir Path directory) throws IOException {
    Path modules = InstalledServers.cache().resolve("node-http/node_modules");
    Prerequisites.require(Files.isDirectory(modules), "the MCP and tus clients for Node.js");
    byte[] contents = new byte[3_000_000];
    new Random(1).nextBytes(contents);
    Path original = Files.write(directory.resolve("original"), contents);

    try (MeshCluster mesh =
        MeshCluster.builder().each((node, index) -> GalleryApp.declare(node, directory)).start()) {
      List<String> lines =
          Program.of("node", ModuleFiles.path("src/test/resources/tus-client.js").toString())
              .arguments(mesh.uri("/files").toString(), original.toString())
              .env("NODE_PATH", modules.toString())
              .separateErrors()
              .run()
              .assertSuccess()
              .lines()
              .toList();

      assertThat(lines).hasSize(3).startsWith("interrupted at 1000000", "resumed at 1000000");
      assertThat(directory.resolve(lines.get(2))).hasSameBinaryContentAs(original);
    }
  }
}
