package io.actormesh.durable.idempotency;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.idempotency.Purse.Style;
import io.actormesh.fixtures.Partitions;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.CallOptions;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.DeliveryScope;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** Helpers to start and call the {@link Purse} service. */
final class Purses {

  static final String SETTINGS =
      "actormesh.services.purse.deadline = 30 s\nactormesh.ingress.max-deadline = 30 s\n";

  private Purses() {}

  static MeshCluster start(int nodes, String settings) {
    return MeshCluster.builder()
        .nodes(nodes)
        .config(SETTINGS + settings)
        .each(
            (node, index) ->
                node.host(Purse.CONTRACT, Purse.placement(), Purse::create).expose(Purse.CONTRACT))
        .start();
  }

  static CompletionStage<Long> add(
      ServiceClient<Purse.Command> client, String id, long cents, Style style) {
    return client.askWithStatus(replyTo -> new Purse.Add(id, cents, style, Set.of(), replyTo));
  }

  static long balance(MeshNode node, String id) {
    return get(
        node.asService().client(Purse.CONTRACT).<Long>ask(replyTo -> new Purse.Get(id, replyTo)));
  }

  /** Returns a new key that the node holds, after waiting until it holds one. */
  static String keyOn(MeshNode node) {
    return await()
        .atMost(60, SECONDS)
        .pollInterval(Duration.ofMillis(5))
        .until(() -> UUID.randomUUID().toString(), id -> holds(node, id));
  }

  private static boolean holds(MeshNode node, String id) {
    Purse.Command get = new Purse.Get(id, node.system().ignoreRef());
    return node.asService()
        .client(Purse.CONTRACT)
        .explain(Purse.CONTRACT.operationOf(get), get, CallOptions.DEFAULT)
        .route()
        .picked()
        .startsWith(node.name() + "/");
  }

  static void awaitBalanced(MeshCluster mesh) {
    Partitions.awaitBalanced(mesh, Purse.CONTRACT.name(), mesh.nodes().size());
  }

  /** Returns a client whose calls belong to a new attempt of a delivery. */
  static <C> ServiceClient<C> inDelivery(ServiceClient<C> client, String id) {
    DeliveryScope scope = DeliveryScope.of(DeliveryAttempt.first(1), id);
    CallContext delivery =
        new CallContext(
            "test",
            "deliver",
            "test",
            Priority.NORMAL,
            Ticker.system().nowNanos() + Duration.ofDays(1).toNanos(),
            1,
            null,
            null,
            Baggage.EMPTY);
    return client.forRequest(MeshRequest.ofContext(scope.bind(delivery, "test")));
  }
}
