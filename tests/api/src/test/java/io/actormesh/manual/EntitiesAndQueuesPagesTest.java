package io.actormesh.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.manual.Counter.Add;
import io.actormesh.manual.Counter.Added;
import io.actormesh.manual.Counter.Count;
import io.actormesh.manual.Counter.Get;
import io.actormesh.manual.Mails.Mail;
import io.actormesh.runtime.lane.Lane;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import io.actormesh.throttle.Rate;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the first examples of docs/how-to/entities.md and docs/how-to/queues.md. */
@Tag("full")
@MeshTest(nodes = 1, config = "actormesh.services.default.deadline = 30 s")
class EntitiesAndQueuesPagesTest {

  private final HttpClient http = HttpClient.newHttpClient();

  @EachNode
  static void node(MeshNodeBuilder node) {
    node.host(CounterEntity.ENTITY, Placement.keyed("id"))
        .expose(
            Counter.CONTRACT,
            http -> http.post("/counters/{id}", Add.class).get("/counters/{id}", Get.class));
    node.host(Mails.QUEUE).expose(Mails.QUEUE).exposeLanes(Mails.QUEUE);
  }

  @Test
  void counterServesHttpAndJavaClients(MeshCluster mesh) throws Exception {
    assertThat(send(mesh, "POST", "/counters/visits", "{\"amount\":3}")).isEqualTo("{\"value\":3}");

    MeshNode node = mesh.node(0);
    CompletionStage<Count> count =
        node.asService().client(Counter.CONTRACT).ask(Get::new, "visits");
    assertThat(count.toCompletableFuture().get()).isEqualTo(new Count(3));
  }

  @Test
  void decisionNeedsNoNode() {
    Add add = new Add("visits", 3, TestInbox.<Count>create().getRef());
    var result = CounterEntity.ENTITY.apply(new Count(2), add);
    assertThat(result.events()).containsExactly(new Added(3));
    assertThat(result.reply()).contains(new Count(5));
  }

  @Test
  void jobStartsOverHttp(MeshCluster mesh) throws Exception {
    send(mesh, "PUT", "/mails/m-1?lane=acme", "{\"to\":\"ann@example.com\",\"text\":\"Hi\"}");

    assertThat(send(mesh, "GET", "/mails/m-1/result", ""))
        .contains(
            "{\"id\":\"m-1\",\"phase\":\"COMPLETED\",\"state\":{\"to\":\"ann@example.com\","
                + "\"text\":\"Hi\"},\"lane\":\"acme\"}");
  }

  @Test
  void jobFailsAfterItsSchedule(MeshCluster mesh) {
    Mails.QUEUE.client(mesh).start("m-3", new Mail("cy@example.invalid", "Hi"), "acme").join();
    mesh.advance(Duration.ofHours(3));
    assertThat(Mails.QUEUE.client(mesh).failed("acme", 50).join().instances()).hasSize(1);
  }

  @Test
  void pausedLaneKeepsItsJobs(MeshCluster mesh) {
    MeshNode node = mesh.node(0);
    WorkflowClient<Mail> mails = Mails.QUEUE.client(node.asService());
    Lane lane = mails.lane("bank");
    lane.limit(LaneLimits.concurrency(2).withRate(Rate.perSecond(5))).join();
    lane.pause().join();

    mails.start("m-2", new Mail("bo@example.com", "Hi"), "bank").join();
    mesh.advance(Duration.ofMinutes(1));

    assertThat(lane.status().join().waiting()).isEqualTo(1);
  }

  private String send(MeshCluster mesh, String method, String path, String json) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(mesh.uri(path))
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.ofString(json))
            .build();
    return http.send(request, BodyHandlers.ofString()).body();
  }
}
