package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests SIGTERM on a node with a handler that never returns, with the default timeouts. */
@Tag("extended")
@StartsJvms
class StuckHandlerDrainTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @Tag("full")
  @ParameterizedTest
  @CsvSource({"stateless, 143", "single, 255"})
  void nodeAbandonsTheHandlerAndAnotherNodeTakesOverAfterItsExit(String service, int exitCode)
      throws Exception {
    try (JvmMesh mesh = JvmMesh.of(StuckHandlerNode.class, 1)) {
      JvmNode stuck = mesh.start("stuck").get(0);
      await().atMost(TIMEOUT).until(() -> repliesItself(stuck, service));
      assertThat(visit(stuck, service, "stuck")).contains("\"stuck\"");
      JvmNode other = mesh.start("other").get(0);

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
  }

  @Test
  void nodeAbandonsAKeyedHandlerAndAnotherNodeTakesOverAfterItsExit() throws Exception {
    nodeAbandonsTheHandlerAndAnotherNodeTakesOverAfterItsExit("keyed", 255);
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
