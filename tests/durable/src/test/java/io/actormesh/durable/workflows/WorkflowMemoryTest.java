package io.actormesh.durable.workflows;

import static io.actormesh.runtime.node.WorkflowStatus.Phase.RUNNING;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.test.Program;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests instances whose states together exceed the heap of their node. */
@StartsJvms
@Tag("full")
@Timeout(300)
class WorkflowMemoryTest {

  private static final int INSTANCES = 200;
  private static final int STATE_BYTES = 900_000;

  record Document(String text) {}

  @Test
  void instancesNeedNoMemoryWhileTheirStepsArePausedOrTheyWait(@TempDir Path folder)
      throws Exception {
    try (PostgresDatabase database = PostgresDatabase.create()) {
      Program.java("-Xmx128m", "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1")
          .arguments("-cp", System.getProperty("java.class.path"))
          .arguments(SmallNode.class.getName(), database.url())
          .in(folder)
          .timeout(Duration.ofMinutes(4))
          .run()
          .assertSuccess();
    }
  }

  /** The node with the small heap. Its argument is the URL of the database. */
  public static final class SmallNode {
    private static final String CONSUMER = "reviews.workflow-steps";
    private static final Set<String> SCANNED = ConcurrentHashMap.newKeySet();
    private static final Workflow<Document> REVIEWS =
        Workflow.builder("reviews", Document.class)
            .step("scan", (document, run) -> completedFuture(SCANNED.add(run.id())))
            .await("approval", Boolean.class, Duration.ofDays(1), (document, any) -> document)
            .build();

    private SmallNode() {}

    public static void main(String[] args) {
      try {
        run(args[0]);
      } catch (RuntimeException | AssertionError e) {
        e.printStackTrace();
        Runtime.getRuntime().halt(1);
      }
      Runtime.getRuntime().halt(0);
    }

    private static void run(String url) {
      MeshCluster mesh =
          MeshCluster.builder()
              .nodes(1)
              .config(Sql.settings(url) + "actormesh.services.default.deadline = 30 s")
              .each((node, index) -> node.host(REVIEWS))
              .start();
      WorkflowClient<Document> reviews = REVIEWS.client(mesh);
      mesh.awaitConsumers();
      get(mesh.node(0).consumers().change(CONSUMER, ConsumerChange.PAUSE, "", 0));

      for (int id = 0; id < INSTANCES; id++) {
        Document document = new Document("x".repeat(STATE_BYTES));
        assertThat(get(reviews.start("d" + id, document)).phase()).isEqualTo(RUNNING);
      }
      assertThat(SCANNED).hasSizeLessThan(INSTANCES / 10);
      get(mesh.node(0).consumers().change(CONSUMER, ConsumerChange.RESUME, "", 0));

      await().atMost(Duration.ofMinutes(2)).until(() -> SCANNED.size() == INSTANCES);
      mesh.awaitConsumers();
      assertThat(get(reviews.status("d0")).orElseThrow().step()).contains("approval");
    }
  }
}
