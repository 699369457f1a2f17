package io.actormesh.runtime.ingress.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.problem.Responses;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.route.ResponseCase;
import io.actormesh.runtime.ingress.route.ResponseContent;
import io.actormesh.runtime.ingress.route.ResponseMapping;
import io.actormesh.runtime.ingress.route.Route;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.ResponseEntity;
import org.apache.pekko.util.ByteString;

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
    return ContractConditions.apply(exchange, route, fullResponse(exchange, route, reply), 0);
  }

  private HttpResponse fullResponse(RequestExchange exchange, Route<?> route, Object reply) {
    if (!route.response().cases().isEmpty()) {
      return declaredResponse(exchange, route, reply);
    }
    if (route.operation().oneWay()) {
      return Responses.accepted();
    }
    if (reply instanceof Done || reply instanceof NotUsed) {
      return Responses.noContent();
    }
    return json(exchange, messages.write(route, reply));
  }

  private HttpResponse declaredResponse(RequestExchange exchange, Route<?> route, Object reply) {
    ResponseMapping mapping = route.response();
    Object content = mapping.content(reply);
    ResponseCase selected = mapping.select(content);
    DeclaredHeaders headers = new DeclaredHeaders(exchange, mapping, reply);
    HttpResponse head =
        HttpResponse.create().withStatus(selected.status()).withHeaders(headers.of(selected));
    if (content == null
        || selected.body().isEmpty()
        || ContractConditions.willDropBody(exchange, route, head)) {
      return head;
    }
    return head.withEntity(
        mapping.body().isPresent()
            ? declaredBody(exchange, mapping.body().get(), headers, reply)
            : json(exchange, messages.writeValue(selected.body().get(), content)).entity());
  }

  private ResponseEntity declaredBody(
      RequestExchange exchange, ResponseContent content, DeclaredHeaders headers, Object reply) {
    ContentType type = headers.contentType(content);
    Object value = content.value(reply);
    byte[] body;
    if (content.kind() == ResponseContent.Kind.JSON) {
      body = value == null ? "null".getBytes(UTF_8) : messages.writeValue(content.shape(), value);
    } else {
      body = DeclaredHeaders.encode(value, type);
    }
    charge(exchange, "reply", body);
    return HttpEntities.create(type, ByteString.fromArrayUnsafe(body));
  }

  private HttpResponse json(RequestExchange exchange, byte[] json) {
    charge(exchange, "JSON reply", json);
    return Responses.json(json);
  }

  private void charge(RequestExchange exchange, String kind, byte[] body) {
    if (body.length > maxResponse) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.REPLY_TOO_LARGE,
                  "The "
                      + kind
                      + " of "
                      + body.length
                      + " bytes exceeds the limit of "
                      + maxResponse
                      + " bytes.")
              .withLimit("ingress.max-response", maxResponse));
    }
    exchange.recordBytes(body.length);
  }
}
