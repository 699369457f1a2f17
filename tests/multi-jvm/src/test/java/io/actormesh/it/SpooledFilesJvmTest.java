package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@JvmMeshTest(value = Scans.class, seeds = 1)
@Tag("extended")
@StartsJvms
class SpooledFilesJvmTest {

  @Test
  void formLargerThanTheHeapsReachesAServiceInAnotherProcess(JvmMesh mesh) throws Exception {
    List<JvmNode> nodes =
        mesh.start(
            List.of(
                mesh.node("worker").jvm("-Xmx160m"),
                mesh.node("gateway").jvm("-Xmx160m").env("MESH_SERVICES", "none")));
    byte[][] files = new byte[10][];
    Arrays.fill(files, Scans.random(20 * 1024 * 1024));
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    String reply =
        http.send(Scans.form(nodes.get(1).uri("/forward"), files), BodyHandlers.ofString()).body();

    assertThat(reply).isEqualTo(Scans.expected(files));
  }
}
