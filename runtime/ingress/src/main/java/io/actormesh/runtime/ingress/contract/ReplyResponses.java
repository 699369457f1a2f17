package io.actormesh.runtime.ingress.contract;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.problem.Responses;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.route.HeaderTemplate;
import io.actormesh.runtime.ingress.route.ResponseCase;
import io.actormesh.runtime.ingress.route.ResponseMapping;
import io.actormesh.runtime.ingress.route.Route;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** Converts replies other than streams to responses. Thread-safe. */
final class ReplyResponses {

  private final RequestMessages messages;
  private final int maxResponse;

  ReplyResponses(RequestMessages messages, int maxResponse) {
    this.messages = messages;
    this.maxResponse = maxResponse;
  }

  /**
   * Returns the response for a reply.
   *
   * @throws InvalidRequestException if the reply cannot be serialized or is too large
   */
  HttpResponse response(RequestExchange exchange, Route<?> route, Object reply) {
    if (!route.response().cases().isEmpty()) {
      return declaredResponse(exchange, route.response(), reply);
    }
    if (route.operation().oneWay()) {
      return Responses.accepted();
    }
    if (reply instanceof Done || reply instanceof NotUsed) {
      return Responses.noContent();
    }
    return json(exchange, messages.write(route, reply));
  }

  private HttpResponse declaredResponse(
      RequestExchange exchange, ResponseMapping mapping, Object reply) {
    Object content = mapping.content(reply);
    ResponseCase selected = mapping.select(content);
    List<HttpHeader> headers = new ArrayList<>(selected.headers().size());
    for (HeaderTemplate header : selected.headers()) {
      String value = header.expand(exchange.entityKey, exchange.message, reply);
      if (value != null) {
        headers.add(RawHeader.create(header.name(), value));
      }
    }
    HttpResponse response =
        content == null || selected.body().isEmpty()
            ? HttpResponse.create()
            : json(exchange, messages.writeValue(selected.body().get(), content));
    return response.withStatus(selected.status()).withHeaders(headers);
  }

  private HttpResponse json(RequestExchange exchange, byte[] json) {
    if (json.length > maxResponse) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.REPLY_TOO_LARGE,
                  "The JSON reply of "
                      + json.length
                      + " bytes exceeds the limit of "
                      + maxResponse
                      + " bytes.")
              .withLimit("ingress.max-response", maxResponse));
    }
    exchange.recordBytes(json.length);
    return Responses.json(json);
  }
}
