package io.actormesh.grpc.server;

import io.actormesh.grpc.schema.ServiceSchema;
import io.actormesh.runtime.ingress.auth.AccessRules;
import io.actormesh.runtime.ingress.auth.GuardedRequest;
import io.actormesh.runtime.ingress.auth.RouteAccess;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.AttachedRoute;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.jspecify.annotations.Nullable;

/**
 * Serves the {@code .proto} file of a service. Like {@code /openapi.json}, it is public unless a
 * rule denies it.
 */
record ProtoFileRoute(ServiceSchema<?> schema) implements AttachedRoute {

  String path() {
    return "/grpc/" + schema.fileName();
  }

  @Override
  public String label() {
    return "GET " + path();
  }

  @Override
  public @Nullable RouteAccess access(AccessRules rules, HttpRequest request) {
    return rules.ofPublic(GuardedRequest.of(request));
  }

  @Override
  public CompletionStage<HttpResponse> handle(AttachedRequest request) {
    return CompletableFuture.completedFuture(
        request.respond(
            HttpResponse.create()
                .withEntity(ContentTypes.TEXT_PLAIN_UTF8, schema.protoText())
                .addHeader(RawHeader.create("Cache-Control", "no-cache"))
                .addHeader(RawHeader.create("X-Content-Type-Options", "nosniff"))));
  }
}
