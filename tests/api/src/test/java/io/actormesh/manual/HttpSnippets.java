package io.actormesh.manual;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** The code of docs/reference/http.md and the routes of docs/how-to/expose-a-service.md. */
final class HttpSnippets {

  sealed interface Orders {
    ServiceContract<Orders> CONTRACT = ServiceContract.of("orders", Orders.class);
  }

  record GetOrder() implements Orders {}

  record FindOrders() implements Orders {}

  record PlaceOrder() implements Orders {}

  record CancelOrder() implements Orders {}

  void routes() {
    MeshNode.builder()
        .expose(
            Orders.CONTRACT,
            http ->
                http.get("/orders/{id}", GetOrder.class)
                    .get("/orders{?customer,tags}", FindOrders.class)
                    .put("/orders/{id}{?dryRun}", PlaceOrder.class)
                    .delete("/orders/{id}", CancelOrder.class))
        .start();
  }

  Optional<String> baggage(ActorRef<?> replyTo) {
    // With actormesh.ingress.baggage = [X-Tenant]. Baggage names are lowercase.
    Optional<String> tenant =
        MeshRequest.of(replyTo).context().map(context -> context.baggage().get("x-tenant"));
    return tenant;
  }
}
