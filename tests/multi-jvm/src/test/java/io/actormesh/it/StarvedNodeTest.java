package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.it.ThreadBlockingService.Look;
import io.actormesh.it.ThreadBlockingService.Occupy;
import io.actormesh.it.ThreadBlockingService.Seen;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a node on which application code blocks every thread that is available to it. */
@JvmMeshTest(ThreadBlockingService.class)
@Tag("extended")
@StartsJvms
class StarvedNodeTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static JvmNode busy;
  private static MeshNode driver;

  @BeforeAll
  static void start(JvmMesh mesh) {
    busy = Driver.start(mesh, mesh.node("busy")).get(0);
    driver = Driver.start(mesh, MeshNode.builder(), "none", ConfigFactory.load("it"));
  }

  @AfterAll
  static void stop() throws Exception {
    Driver.kill(driver);
  }

  @Test
  void starvedNodeRemainsMemberAndReportsWarnings() throws Exception {
    starve(Duration.ofSeconds(3), false);
  }

  @Test
  void nodeWithBlockedEventLoopsRemainsMember() throws Exception {
    starve(Duration.ofSeconds(3), true);
  }

  @Tag("soak") // This test takes more than a minute.
  @Test
  void nodeStarvedForThirtySecondsRemainsMember() throws Exception {
    starve(TIMEOUT, false);
    starve(TIMEOUT, true);
  }

  private static void starve(Duration time, boolean blockEventLoops) throws Exception {
    await().atMost(TIMEOUT).until(() -> call(Duration.ofSeconds(5)).equals("busy"));
    int before = occurrences("OCCUPIED");
    // A node that is still recovering from a previous test rejects the message without processing
    // it, so a retry is safe.
    await().atMost(TIMEOUT).until(() -> trySend(new Occupy(time.toMillis(), blockEventLoops)));
    await().atMost(TIMEOUT).until(() -> occurrences("OCCUPIED") > before);

    Set<String> outcomes = new TreeSet<>();
    Set<String> warnings = new TreeSet<>();
    while (occurrences("FREE") <= before) {
      String outcome = call(Duration.ofMillis(500));
      if (occurrences("FREE") <= before) {
        outcomes.add(outcome);
      }
      assertThat(Cluster.get(driver.system()).state().getUnreachable()).isEmpty();
      Http.json(busy.adminUri("/health/ready"))
          .get("warnings")
          .forEach(warning -> warnings.add(warning.get("reason").asText()));
    }
    System.out.println("RESULT " + time + ", loops " + blockEventLoops + ": " + outcomes);
    // Only calls that completed while the node was still starved have an outcome.
    if (blockEventLoops) {
      assertThat(outcomes).isNotEmpty().doesNotContain("busy");
    } else {
      // The service pool replaces its blocked threads, so the service keeps serving.
      assertThat(outcomes).contains("busy");
    }
    assertThat(warnings)
        .anyMatch(warning -> warning.startsWith("The service thread pool is starved"))
        .anyMatch(warning -> warning.startsWith("The callback thread pool is starved"))
        .anyMatch(warning -> warning.startsWith("The default thread pool is starved"));
    // Check only the membership logger, because Pekko warns about late heartbeats on a busy
    // machine.
    assertThat(busy.log().lines().filter(line -> line.contains("Membership - ")))
        .noneMatch(line -> line.contains("unreachable"));
    await().atMost(TIMEOUT).until(() -> call(Duration.ofSeconds(5)).equals("busy"));
  }

  private static boolean trySend(Occupy occupy) {
    return driver
        .asService()
        .client(ThreadBlockingService.CONTRACT)
        .tell(occupy)
        .handle((done, failure) -> failure == null)
        .join();
  }

  /**
   * Calls the service and returns the name of the serving node, or the error code if the call
   * fails.
   */
  private static String call(Duration deadline) {
    try {
      return driver
          .asService()
          .client(ThreadBlockingService.CONTRACT)
          .withDeadline(deadline)
          .<Seen>ask(Look::new)
          .join()
          .by();
    } catch (CompletionException e) {
      return ((MeshFailure) e.getCause()).code().code();
    }
  }

  private static int occurrences(String line) {
    return busy.log().split(line, -1).length - 1;
  }
}
