package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests SIGTERM on a node with a handler that never returns. The tests share a mesh, in which the
 * node that takes over in one test is the stuck node of the next. Only the last test waits for the
 * default {@code drain.patience}.
 */
@JvmMeshTest(value = StuckHandlerNode.class, seeds = 4)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("full")
@StartsJvms
class StuckHandlerDrainTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private static final String SHORT_PATIENCE = "-Dactormesh.drain.patience=4s";

  /** The only member of the mesh between two tests. */
  private static JvmNode member;

  @BeforeAll
  static void start(JvmMesh mesh) {
    member = mesh.start(List.of(mesh.node("first").jvm(SHORT_PATIENCE))).get(0);
  }

  @Test
  @Order(0)
  void nodeAbandonsAKeyedHandlerAndAnotherNodeTakesOverAfterItsExit(JvmMesh mesh) throws Exception {
    drainStuckNode(mesh, "keyed", 255, mesh.node("second").jvm(SHORT_PATIENCE));
  }

  @Test
  @Order(1)
  void nodeAbandonsAStatelessHandlerAndLeavesNormally(JvmMesh mesh) throws Exception {
    drainStuckNode(mesh, "stateless", 143, mesh.node("third"));
  }

  @Test
  @Order(2)
  void nodeAbandonsASingletonAndAnotherNodeTakesOverAfterItsExit(JvmMesh mesh) throws Exception {
    drainStuckNode(mesh, "single", 255, mesh.node("fourth"));
  }

  private static void drainStuckNode(
      JvmMesh mesh, String service, int exitCode, JvmNodeBuilder successor) throws Exception {
    JvmNode stuck = member;
    await().atMost(TIMEOUT).until(() -> repliesItself(stuck, service));
    assertThat(visit(stuck, service, stuck.name())).isEqualTo("\"" + stuck.name() + "\"");
    JvmNode other = mesh.start(List.of(successor)).get(0);
    member = other;

    long startNanos = System.nanoTime();
    stuck.sigterm();
    if (!service.equals("stateless")) {
      // No second actor may reply while the first one is running.
      await().atMost(TIMEOUT).until(() -> repliesItself(other, service) || !stuck.alive());
      assertThat(stuck.alive()).as(mesh::logs).isFalse();
    }

    assertThat(stuck.awaitEnd(TIMEOUT)).as(stuck::log).isEqualTo(exitCode);
    long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
    System.out.println("RESULT exit with a stuck " + service + " handler: " + seconds + " s");
    assertThat(stuck.log())
        .contains("Abandoning a handler that has not returned: service " + service)
        .contains("acquireUninterruptibly")
        .doesNotContain("Coordinated shutdown phase", "Timed out stopping");
    await().atMost(TIMEOUT).until(() -> repliesItself(other, service));
    long takeover = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos) - seconds;
    System.out.println("RESULT takeover after that exit: " + takeover + " s");
  }

  private static boolean repliesItself(JvmNode node, String service)
      throws IOException, InterruptedException {
    try {
      return visit(node, service, "").equals("\"" + node.name() + "\"");
    } catch (HttpTimeoutException waitsForTheStuckActor) {
      return false;
    }
  }

  private static String visit(JvmNode node, String service, String blockOn)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(node.uri("/" + service))
            .header("Content-Type", "application/json")
            .timeout(Duration.ofSeconds(blockOn.isEmpty() ? 1 : 30))
            .POST(BodyPublishers.ofString("{\"key\":\"k\",\"blockOn\":\"" + blockOn + "\"}"))
            .build();
    return HTTP.send(request, BodyHandlers.ofString()).body();
  }
}
