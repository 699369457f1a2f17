package io.actormesh.manual;

import io.actormesh.manual.ExposeAServiceSnippets.Greeter;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.RouteContext;
import org.apache.pekko.http.javadsl.server.Route;

/** The code of docs/how-to/http-handlers.md#pekko-http-routes. */
final class PekkoHttpRoutesSnippets {

  record GreetingRoutes(RouteContext context) {
    @SuppressWarnings("DoNotCallSuggester")
    Route route() {
      throw new UnsupportedOperationException();
    }
  }

  void start() {
    MeshNode.builder()
        .host(Greeter.CONTRACT, Greeter::create)
        .routes(context -> new GreetingRoutes(context).route())
        .start();
  }
}
