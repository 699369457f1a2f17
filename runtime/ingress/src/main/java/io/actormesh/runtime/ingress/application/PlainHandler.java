package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.ingress.RouteRequest;
import io.actormesh.runtime.ingress.route.HandlerRoute;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** A function of the application, and the route that it serves. */
public record PlainHandler(HandlerRoute route, Code code) {

  /** The application's function, which may block. */
  public interface Code {
    CompletionStage<HttpResponse> handle(RouteRequest request, MeshRequest origin) throws Exception;
  }
}
