package io.actormesh.grpc.server;

import io.actormesh.grpc.schema.ServiceSchema;
import io.actormesh.runtime.ingress.problem.Responses;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.AttachedRoute;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** Serves the {@code .proto} file of a service. */
record ProtoFileRoute(ServiceSchema<?> schema) implements AttachedRoute {

  String path() {
    return "/grpc/" + schema.fileName();
  }

  @Override
  public String label() {
    return "GET " + path();
  }

  @Override
  public CompletionStage<HttpResponse> handle(AttachedRequest request) {
    return CompletableFuture.completedFuture(
        request.respond(
            HttpResponse.create()
                .withEntity(ContentTypes.TEXT_PLAIN_UTF8, schema.protoText())
                .addHeader(Responses.NO_CACHE)
                .addHeader(RawHeader.create("X-Content-Type-Options", "nosniff"))));
  }
}
