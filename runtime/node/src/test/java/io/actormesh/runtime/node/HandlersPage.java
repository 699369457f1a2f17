package io.actormesh.runtime.node;

import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.ingress.Form;
import io.actormesh.runtime.node.Greeter.Greet;
import io.actormesh.runtime.node.Greeter.Greeting;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The code of the manual page about plain handlers. */
final class HandlersPage {

  private HandlersPage() {}

  static MeshNodeBuilder builder(Path folder) {
    MeshNodeBuilder builder =
        MeshNode.builder()
            .host(Greeter.CONTRACT, Greeter::create)
            .route(
                "GET /hello/{name}",
                (request, clients) -> {
                  String name = request.pathParameter("name");
                  CompletionStage<Greeting> greeting =
                      clients.client(Greeter.CONTRACT).ask(replyTo -> new Greet(name, replyTo));
                  return HttpResponse.create()
                      .withEntity(greeting.toCompletableFuture().get().text());
                });
    builder.route(
        "POST /hello",
        RouteHandler.async(
            (request, clients) -> {
              String name = request.text();
              CompletionStage<Greeting> greeting =
                  clients.client(Greeter.CONTRACT).ask(replyTo -> new Greet(name, replyTo));
              return greeting.thenApply(reply -> HttpResponse.create().withEntity(reply.text()));
            }));
    builder.route(
        "POST /files",
        (request, clients) -> {
          Form form = request.form(1L << 30);
          String id = UUID.randomUUID().toString();
          Optional<FormFile> file = form.file("file");
          if (file.isEmpty()) {
            return HttpResponse.create().withStatus(400).withEntity("The form has no file.");
          }
          try (InputStream contents = file.get().open()) {
            Files.copy(contents, folder.resolve(id));
          }
          return HttpResponse.create().withStatus(201).withEntity(id);
        });
    builder.route(
        "GET /files/{*path}",
        (request, clients) -> {
          Path file = folder.resolve(request.pathParameter("path"));
          return Files.isRegularFile(file)
              ? request.file(ContentTypes.APPLICATION_OCTET_STREAM, file)
              : HttpResponse.create().withStatus(404);
        });
    builder.route(
        "POST /legacy/greet",
        RouteHandler.async(
            (request, clients) ->
                request.forward(
                    HttpRequest.POST("/greeter/greet")
                        .withEntity(ContentTypes.APPLICATION_JSON, request.bytes()))));
    return builder;
  }
}
