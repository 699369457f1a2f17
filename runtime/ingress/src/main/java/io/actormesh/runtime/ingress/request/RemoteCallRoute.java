package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.link.OperationKey;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The route of a call from another cluster, once its body has revealed the operation. */
record RemoteCallRoute(AttachedRoute entry, OperationKey key) implements IngressRoute {

  @Override
  public CompletionStage<HttpResponse> serve(IngressContext context, RequestExchange exchange) {
    return entry.serve(context, exchange);
  }

  @Override
  public String label() {
    return entry.label();
  }

  @Override
  public String service() {
    return key.service();
  }

  @Override
  public String operation() {
    return key.operation();
  }

  @Override
  public boolean namesOperation() {
    return true;
  }

  @Override
  public boolean isIdempotent(HttpRequest request) {
    return entry.isIdempotent(request);
  }
}
