package io.actormesh.testkit;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests draining node 1 through the admin port of node 0. */
@MeshTest(nodes = 2, config = "actormesh.services.desk.deadline = 20 s")
@Tag("extended")
class DrainByAdminTest {

  private static final ServiceContract<Command> DESK = ServiceContract.of("desk", Command.class);
  private static final AtomicReference<ActorRef<Served>> PENDING_REPLY = new AtomicReference<>();

  private final HttpClient http = HttpClient.newHttpClient();

  sealed interface Command {}

  record Serve(ActorRef<Served> replyTo) implements Command {}

  record Served() {}

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index == 1) {
      node.host(
          DESK,
          () ->
              Behaviors.receive(Command.class)
                  .onMessage(
                      Serve.class,
                      serve -> {
                        PENDING_REPLY.set(serve.replyTo());
                        return Behaviors.same();
                      })
                  .build());
    }
  }

  @Test
  void drainedNodeCompletesInFlightCallsAndLeaves(MeshCluster mesh) throws Exception {
    MeshNode draining = mesh.node(1);
    CompletableFuture<Served> inFlight =
        mesh.node(0).asService().client(DESK).<Served>ask(Serve::new).toCompletableFuture();
    await().atMost(20, SECONDS).until(() -> PENDING_REPLY.get() != null);

    assertThat(drain(mesh.node(0), "node-1")).isEqualTo(202);
    assertThat(drain(draining, "node-1")).isEqualTo(409);
    await()
        .atMost(20, SECONDS)
        .until(
            () ->
                mesh.node(0).services().lookup("desk").stream()
                    .noneMatch(endpoint -> endpoint.selectable()));
    assertThat(inFlight).isNotDone();
    requireNonNull(PENDING_REPLY.get()).tell(new Served());

    inFlight.get(20, SECONDS);
    draining.whenTerminated().toCompletableFuture().get(30, SECONDS);
    mesh.awaitMembers(1);
    assertThat(drain(mesh.node(0), "node-1")).isEqualTo(404);
  }

  private int drain(MeshNode target, String name) throws Exception {
    URI uri =
        URI.create("http://127.0.0.1:" + target.adminPort() + "/mesh/v1/nodes/" + name + "/drain");
    HttpRequest request = HttpRequest.newBuilder(uri).POST(BodyPublishers.noBody()).build();
    return http.send(request, BodyHandlers.ofString()).statusCode();
  }
}
