package io.actormesh.manual;

import io.actormesh.manual.StreamingSnippets.Orders;
import io.actormesh.manual.StreamingSnippets.Orders.Watch;
import io.actormesh.runtime.ingress.RouteBuilder;

/** The code of docs/how-to/streaming.md#server-sent-events. */
final class HttpStreamingSnippets {

  void routes(RouteBuilder<Orders> http) {
    http.get("/orders/{id}/status", Watch.class)
        .sse(Watch.class, event -> event.id("sequence").event("kind").lastEventId("after"));
  }
}
