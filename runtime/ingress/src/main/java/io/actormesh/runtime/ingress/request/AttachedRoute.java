package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** A route that reads its request and builds its response through an {@link AttachedRequest}. */
public interface AttachedRoute extends IngressRoute {

  @Override
  String label();

  @Override
  default CompletionStage<HttpResponse> serve(IngressContext context, RequestExchange exchange) {
    if (exchange.head.explain()) {
      // A client that sends this header relies on the request having no effects.
      throw new InvalidRequestException(
          ProblemDetails.of(
              FailureCode.BAD_REQUEST,
              RequestHead.EXPLAIN
                  + " is supported only by the HTTP routes of exposed services. Remove the header"
                  + " to send the request."));
    }
    return handle(new AttachedRequest(context, exchange, this));
  }

  /**
   * Handles an authorized request. Must not block, because it runs on the event loop.
   *
   * <p>The route must complete the request exactly once: either it returns the result of {@link
   * AttachedRequest#respond} or {@link AttachedRequest#fail} in a stage that does not fail, or it
   * throws an exception, which the ingress reports to the client.
   */
  CompletionStage<HttpResponse> handle(AttachedRequest request);
}
