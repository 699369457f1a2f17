package io.actormesh.membership.formation.known;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KnownMeshFileTest {

  private static final KnownMesh MESH =
      new KnownMesh(1_767_225_600_000L, Map.of("10.0.0.1:7355", "a", "10.0.0.2:7355", "b"));

  @TempDir Path folder;

  private KnownMeshFile file() {
    return new KnownMeshFile(folder.resolve("a"));
  }

  private Path storedFile() throws IOException {
    return Files.createDirectories(folder.resolve("a")).resolve("members.json");
  }

  @Test
  void loadReturnsLastSavedState() throws IOException {
    assertThat(file().load()).isEqualTo(RememberedCluster.NONE);
    file().save(new RememberedCluster(new KnownMesh(1, Map.of("10.0.0.3:7355", "c")), "", ""));
    RememberedCluster later = new RememberedCluster(MESH, "id-1", "10.0.0.1:7355");
    file().save(later);
    assertThat(file().load()).isEqualTo(later);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void flushesTheDirectoryAfterEachChange() throws IOException {
    Path events = folder.resolve("events.jfr");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      file().save(new RememberedCluster(MESH, "", ""));
      file().setOutdated(true);
      file().setOutdated(true);
      file().setOutdated(false);
      recording.stop();
      recording.dump(events);
    }

    String directory = folder.resolve("a").toString();
    assertThat(RecordingFile.readAllEvents(events))
        .filteredOn(event -> event.hasField("path") && directory.equals(event.getString("path")))
        .hasSize(3);
  }

  @Test
  void pendingNodesSurviveRestart() throws IOException {
    KnownMesh mesh =
        new KnownMesh(
            1, MESH.members(), false, Set.of("10.0.0.9:7355"), Map.of("10.0.0.1:7355", "a"));

    file().save(new RememberedCluster(mesh, "", ""));

    assertThat(file().load().mesh()).isEqualTo(mesh);
  }

  @Test
  void recordsLocalAddressOnlyIfFileHasNone() throws IOException {
    file().save(new RememberedCluster(MESH, "", ""));

    file().recordSelf("10.0.0.2:7355"::equals);
    file().recordSelf("10.0.0.1:7355"::equals);

    assertThat(file().load().memberName("10.0.0.9:7355")).isEqualTo("b");
  }

  @Test
  void outdatedMarkSurvivesRestartAndLeavesTheListUnchanged() throws IOException {
    RememberedCluster cluster = new RememberedCluster(MESH, "id-1", "");
    file().save(cluster);
    String content = Files.readString(storedFile());

    file().setOutdated(true);
    assertThat(Files.readString(storedFile())).isEqualTo(content);
    assertThat(file().load()).isEqualTo(cluster.asOutdated());

    file().setOutdated(false);
    file().checkWritable();
    assertThat(file().load()).isEqualTo(cluster);
  }

  @Test
  void readsFormatOneAndIgnoresUnknownFields() throws IOException {
    Files.writeString(
        storedFile(),
        "{\"format\":1,\"changedAt\":1767225600000,\"more\":{\"x\":1},"
            + "\"members\":{\"10.0.0.1:7355\":\"a\",\"10.0.0.2:7355\":\"b\"}}");
    assertThat(file().load()).isEqualTo(new RememberedCluster(MESH, "", ""));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "[]",
        "{\"format\":1,\"changedAt\":17672",
        "{\"format\":2,\"members\":{}}",
        "{\"format\":1,\"changedAt\":1,\"members\":{\"10.0.0.1:7355\":null}}"
      })
  void treatsInvalidFileAsMissing(String content) throws IOException {
    Files.writeString(storedFile(), content);
    assertThat(file().load()).isEqualTo(RememberedCluster.NONE);
  }
}
