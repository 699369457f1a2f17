package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the identity authenticated by the ingress is propagated to every service on the call
 * path.
 */
@MeshTest(
    nodes = 2,
    config = "actormesh.ingress.auth.api-keys.keys.ann.sha256 = " + IdentityTest.HASH_OF_KEY)
@Tag("extended")
class IdentityTest {

  /** The SHA-256 hash of the API key {@code key}. */
  static final String HASH_OF_KEY =
      "2c70e12b7a0646f92279f427c7b38e7334d8e5389cff167a1dc30e73f826b683";

  sealed interface Ask {}

  record Who(ActorRef<Names> replyTo) implements Ask {}

  record Names(String names) {}

  private static final ServiceContract<Ask> NEAR = ServiceContract.of("near", Ask.class);
  private static final ServiceContract<Ask> FAR = ServiceContract.of("far", Ask.class);

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    if (index == 0) {
      node.expose(NEAR);
      node.host(FAR, () -> Behaviors.receiveMessage(ask -> reply((Who) ask)));
    } else {
      node.hostWith(NEAR, clients -> relay(clients.client(FAR)));
    }
  }

  private static Behavior<Ask> relay(ServiceClient<Ask> far) {
    return Behaviors.receiveMessage(
        ask -> {
          Who request = (Who) ask;
          var unused =
              far.onBehalfOf(request.replyTo())
                  .<Names>ask(Who::new)
                  .thenAccept(
                      reply ->
                          request
                              .replyTo()
                              .tell(new Names(identity(request) + " " + reply.names())));
          return Behaviors.same();
        });
  }

  private static Behavior<Ask> reply(Who request) {
    request.replyTo().tell(new Names(identity(request)));
    return Behaviors.same();
  }

  private static String identity(Who request) {
    return String.valueOf(MeshRequest.of(request.replyTo()).context().orElseThrow().identity());
  }

  @Test
  void identityFromIngressReachesBothServices(MeshCluster mesh) throws Exception {
    assertThat(ask(mesh, "X-API-Key", "key")).isEqualTo("{\"names\":\"ann ann\"}");
    assertThat(ask(mesh, "X-Other", "key")).isEqualTo("{\"names\":\"null null\"}");
  }

  private static String ask(MeshCluster mesh, String... header) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(mesh.uri("/near/who"))
            .headers(header)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{}"))
            .build();
    return HttpClient.newHttpClient()
        .sendAsync(request, BodyHandlers.ofString())
        .get(20, SECONDS)
        .body();
  }
}
