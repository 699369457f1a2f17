package io.actormesh.manual;

import io.actormesh.manual.StreamingSnippets.Orders;
import io.actormesh.manual.StreamingSnippets.Orders.Watch;
import io.actormesh.runtime.ingress.RouteBuilder;

/** The code of docs/reference/http-streaming.md. */
final class HttpStreamingSnippets {

  void routes(RouteBuilder<Orders> http) {
    http.get("/orders/{id}/status", Watch.class)
        .sse(Watch.class, event -> event.id("sequence").event("kind").lastEventId("after"));
  }
}
