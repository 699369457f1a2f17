package io.actormesh.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Sends SIGTERM to one of two Spring Boot applications that share durable entities. */
@JvmMeshTest(CounterApplication.class)
@Tag("extended")
@StartsJvms
class SigtermTest {

  /** The number of counters, which is large enough that both nodes hold some of them. */
  private static final int COUNTERS = 20;

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private static Server database;

  @BeforeAll
  static void startDatabase() throws SQLException {
    System.setProperty("h2.bindAddress", "127.0.0.1");
    database = Server.createTcpServer("-tcpPort", "0", "-tcpDaemon", "-ifNotExists").start();
  }

  @AfterAll
  static void stopDatabase() {
    database.stop();
  }

  @Test
  @Timeout(value = 3, unit = TimeUnit.MINUTES)
  void nodeLeavesAndHandsOverItsEntitiesWithoutFailingACall(JvmMesh mesh) throws Exception {
    List<JvmNode> nodes = mesh.start(List.of(node(mesh, "first"), node(mesh, "second")));
    JvmNode first = nodes.get(0);
    JvmNode second = nodes.get(1);
    int round = 0;
    incrementAll(second, ++round);

    first.sigterm();
    while (first.alive()) {
      incrementAll(second, ++round);
    }
    incrementAll(second, ++round);

    assertThat(first.awaitEnd(Duration.ZERO)).isEqualTo(143);
    assertThat(first.log()).contains("drained in");
    assertThat(second.ready()).isTrue();
    assertThat(second.log()).as("the log of the remaining node").contains("is leaving");
  }

  private static JvmNodeBuilder node(JvmMesh mesh, String name) {
    String url = "jdbc:h2:tcp://127.0.0.1:" + database.getPort() + "/mem:shop;DB_CLOSE_DELAY=-1";
    return mesh.node(name).env("MESH_STATE_URL", url);
  }

  /** Increments every counter, and asserts that none has lost or repeated an increment. */
  private static void incrementAll(JvmNode node, int expected)
      throws IOException, InterruptedException {
    for (int counter = 0; counter < COUNTERS; counter++) {
      HttpRequest request =
          HttpRequest.newBuilder(node.uri("/counter/increment"))
              .header("Content-Type", "application/json")
              .POST(BodyPublishers.ofString("{\"name\":\"c" + counter + "\"}"))
              .build();
      HttpResponse<String> response = CLIENT.send(request, BodyHandlers.ofString());
      assertThat(response.body()).isEqualTo("{\"value\":" + expected + "}");
    }
  }
}
