package io.actormesh.durable.databases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.fixtures.Diary;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.StartException;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Stages;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class EmbeddedStateAtNewAddressTest {

  private final int port = UnusedPorts.next();

  @TempDir private Path folder;

  @Test
  void unnamedNodeReusesItsDatabaseAfterAddressChange() {
    Prerequisites.requireLoopbackRange();

    assertThat(appendAt("127.0.0.2", port)).isEqualTo(1);
    assertThat(appendAt("127.0.0.3", port)).isEqualTo(2);
  }

  @Test
  void nodeWithAnotherPortIsRejectedUntilItsDirectoryExists() throws IOException {
    int moved = UnusedPorts.next();
    int separate = UnusedPorts.next();
    Path before = folder.resolve("actormesh/127.0.0.1-" + port);
    assertThat(appendAt("127.0.0.1", port)).isEqualTo(1);

    assertThatThrownBy(() -> appendAt("127.0.0.1", moved))
        .isInstanceOf(StartException.class)
        .hasMessageContainingAll(before.toString(), "rename its directory to 127.0.0.1-" + moved);

    Files.move(before, before.resolveSibling("127.0.0.1-" + moved));
    assertThat(appendAt("127.0.0.1", moved)).isEqualTo(2);
    Files.createDirectory(before.resolveSibling("127.0.0.1-" + separate));
    assertThat(appendAt("127.0.0.1", separate)).isEqualTo(1);
  }

  /** Starts a node, appends to a diary and returns the diary's length. */
  private int appendAt(String host, int clusterPort) {
    String settings =
        """
        actormesh {
          ingress.port = ""
          admin { port = 0, bind-host = 127.0.0.1 }
          drain.quiet-period = 0 s
          services.diary.deadline = 60 s
        }
        pekko.coordinated-shutdown { run-by-jvm-shutdown-hook = off, exit-jvm = off }
        """;
    Config config =
        ConfigFactory.parseString(settings)
            .withValue(
                "actormesh.state.directory", ConfigValueFactory.fromAnyRef(folder.toString()));
    try (MeshNode node =
        MeshNode.builder()
            .config(config)
            .environment(Map.of("MESH_HOST", host, "MESH_PORT", Integer.toString(clusterPort)))
            .hostWith(
                Diary.CONTRACT,
                Diary.placement(),
                (clients, key) -> new Diary(PersistenceId.ofUniqueId("diary|" + key)))
            .start()) {
      return Stages.get(
          node.asService()
              .client(Diary.CONTRACT)
              .<Integer>ask(replyTo -> new Diary.Append("a", host, replyTo)));
    }
  }
}
