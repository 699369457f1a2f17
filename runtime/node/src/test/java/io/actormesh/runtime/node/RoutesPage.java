package io.actormesh.runtime.node;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.ingress.HttpCaller;
import io.actormesh.runtime.node.Greeter.Greet;
import io.actormesh.runtime.node.Greeter.Greeting;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.stream.javadsl.FileIO;

/** The code of the manual page about Pekko HTTP routes. */
final class RoutesPage extends AllDirectives {

  private final RouteContext context;

  RoutesPage(RouteContext context) {
    this.context = context;
  }

  static MeshNodeBuilder builder() {
    return MeshNode.builder()
        .host(Greeter.CONTRACT, Greeter::create)
        .routes(context -> new GreetingRoutes(context).route());
  }

  static final class GreetingRoutes extends AllDirectives {
    private final RouteContext context;
    private final ServiceClient<Greeter.Command> greeter;

    GreetingRoutes(RouteContext context) {
      this.context = context;
      greeter = context.client(Greeter.CONTRACT);
    }

    Route route() {
      return path(
          "hello",
          () ->
              post(
                  () ->
                      formField(
                          "name", name -> context.withRequest(request -> greet(request, name)))));
    }

    private Route greet(MeshRequest request, String name) {
      CompletionStage<Greeting> greeting =
          greeter.forRequest(request).ask(replyTo -> new Greet(name, replyTo));
      return onSuccess(greeting, reply -> complete(reply.text()));
    }
  }

  Route whoAmI() {
    return optionalAttribute(
        HttpCaller.KEY, caller -> complete(caller.map(HttpCaller::identity).orElse("anonymous")));
  }

  Route upload(Path file) {
    return withSizeLimit(
        1L << 30,
        () ->
            extractDataBytes(
                bytes ->
                    onSuccess(
                        bytes.runWith(FileIO.toPath(file), context.system()),
                        written -> complete(StatusCodes.CREATED))));
  }
}
