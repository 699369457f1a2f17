package io.actormesh.durable.databases;

import io.actormesh.test.database.PostgresServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rotation of the secret and of the database password in a mesh with an arbiter. */
@Tag("full")
@Execution(ExecutionMode.CONCURRENT)
class ArbiterCredentialsTest {

  private static final String FORMER =
      "5f0c1e7ab9d24c6381f7a0e45b3c9d1872e6f4a0c8b5d3917e2a6c4f0b8d1e35";
  private static final String LATEST = new StringBuilder(FORMER).reverse().toString();

  private static final String RELEASE_DATABASE =
      "DELETE FROM actormesh_member WHERE mesh = '$announcement'";

  @TempDir Path folder;

  @Test
  void onlyAHolderOfTheLatestSecretContinuesAStoppedMesh() throws Exception {
    try (PostgresServer server = PostgresServer.start();
        ArbiterNodes mesh = new ArbiterNodes(folder)) {
      String url = server.url();
      ArbiterNode founder = mesh.start(url, secret(FORMER));
      founder.awaitWrites();
      mesh.start(url, "").assertFailedStart("lacks its secret");
      founder.drain();
      mesh.start(url, secret(LATEST)).assertFailedStart("lacks its secret", RELEASE_DATABASE);

      writeAndDrain(mesh.start(url, secret(LATEST + "," + FORMER)));
      writeAndDrain(mesh.start(url, secret(LATEST)));
      mesh.start(url, secret(FORMER)).assertFailedStart("lacks its secret");

      server.execute(RELEASE_DATABASE);
      mesh.start(url, secret(FORMER)).awaitWrites();
    }
  }

  /** Restarts each node with a new password as soon as the previous one is ready. */
  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void passwordRotationStallsNoRollout(int size) throws Exception {
    try (PostgresServer server = PostgresServer.start();
        ArbiterNodes mesh = new ArbiterNodes(folder)) {
      server.addPlainUser();
      server.execute("ALTER ROLE app PASSWORD 'former-password'");
      server.requirePassword("app");
      List<ArbiterNode> nodes = new ArrayList<>();
      for (int i = 0; i < size; i++) {
        nodes.add(mesh.start(server.url(), password("former-password")));
        mesh.awaitMesh(nodes);
      }

      server.execute("ALTER ROLE app PASSWORD 'current-password'");
      server.crash();
      server.startProcess();
      for (int i = size - 1; i >= 0; i--) {
        nodes.set(i, mesh.restart(nodes.get(i), server.url(), password("current-password")));
        nodes.get(i).awaitReady();
      }

      mesh.awaitMesh(nodes);
    }
  }

  private static void writeAndDrain(ArbiterNode node) {
    node.awaitWrites();
    node.drain();
  }

  private static String secret(String secrets) {
    return "cluster.secret = \"" + secrets + "\"";
  }

  private static String password(String password) {
    return "state { user = app, password = " + password + " }";
  }
}
