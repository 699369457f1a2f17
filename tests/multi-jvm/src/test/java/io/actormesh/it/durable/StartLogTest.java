package io.actormesh.it.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@JvmMeshTest(value = CartNode.class, seeds = 1)
@Tag("full")
@StartsJvms
class StartLogTest {

  @Test
  void aHealthyNodeStartsWithAShortLogAndNoWarnings(JvmMesh mesh, @TempDir Path folder) {
    JvmNodeBuilder twoCores =
        mesh.node("one").jvm("-XX:ActiveProcessorCount=2", "-Dactormesh.state.directory=" + folder);
    JvmNode node = mesh.start(List.of(twoCores)).get(0);
    await().until(() -> node.log().contains("is ready"));

    // Ignore JVM pause warnings, which are legitimate on a busy machine, and Pekko's warning
    // about the mixed versions that build-config/test-with can select.
    List<String> log =
        node.log()
            .lines()
            .filter(line -> !line.matches(".*(JVM paused|ManifestInfo|JDK_JAVA_OPTIONS).*"))
            .toList();
    assertThat(log).hasSizeLessThan(15).noneMatch(line -> line.matches(".* (WARN|ERROR) .*"));
  }
}
