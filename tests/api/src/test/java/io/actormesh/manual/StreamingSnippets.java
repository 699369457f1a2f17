package io.actormesh.manual;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.util.Optional;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;

/** The code of docs/how-to/streaming.md. */
final class StreamingSnippets {

  sealed interface Orders {
    ServiceContract<Orders> CONTRACT = ServiceContract.of("orders", Orders.class);

    record Status(long sequence, String kind) {}

    record Watch(String id, Optional<Long> after, ActorRef<Source<Status, NotUsed>> replyTo)
        implements Orders {}
  }

  MeshNodeBuilder expose(MeshNodeBuilder node) {
    return node.expose(
        Orders.CONTRACT,
        http ->
            http.get("/orders/{id}/status", Orders.Watch.class)
                .sse(Orders.Watch.class, event -> event.id("sequence").lastEventId("after")));
  }
}
