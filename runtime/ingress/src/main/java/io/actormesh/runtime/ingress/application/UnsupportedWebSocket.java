package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.scaladsl.model.HttpResponse;
import org.apache.pekko.http.scaladsl.model.ws.Message;
import org.apache.pekko.http.scaladsl.model.ws.WebSocketUpgrade;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Graph;
import scala.Option;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * A WebSocket upgrade that fails the request with status 501 when a route accepts it. Without it,
 * Pekko's directives would claim that the client did not send a handshake.
 */
final class UnsupportedWebSocket implements WebSocketUpgrade {

  private static final ProblemDetails PROBLEM =
      ProblemDetails.of(
              FailureCode.BAD_REQUEST,
              "The ingress does not support WebSockets in Pekko HTTP routes. Expose a streaming"
                  + " operation instead, or serve this route with Pekko's server on another port.")
          .withFix("Change the application's route; the client cannot correct this error.")
          .status(StatusCodes.NOT_IMPLEMENTED.intValue());

  private final List<String> protocols;
  private final Consumer<Throwable> failRequest;

  private UnsupportedWebSocket(List<String> protocols, Consumer<Throwable> failRequest) {
    this.protocols = protocols;
    this.failRequest = failRequest;
  }

  /** Returns the handshake request with the attribute that the directives look for. */
  static HttpRequest addTo(HttpRequest handshake, Consumer<Throwable> failRequest) {
    List<String> protocols =
        handshake.getHeader("Sec-WebSocket-Protocol").stream()
            .flatMap(header -> Arrays.stream(header.value().split(",", -1)))
            .map(String::strip)
            .toList();
    return handshake.addAttribute(
        AttributeKeys.webSocketUpgrade, new UnsupportedWebSocket(protocols, failRequest));
  }

  @Override
  public Seq<String> requestedProtocols() {
    return CollectionConverters.asScala(protocols).toList();
  }

  @Override
  public HttpResponse handleMessages(
      Graph<FlowShape<Message, Message>, Object> handler, Option<String> subprotocol) {
    failRequest.accept(new InvalidRequestException(PROBLEM));
    // The request already has its response, so this one is dropped.
    return (HttpResponse) org.apache.pekko.http.javadsl.model.HttpResponse.create();
  }
}
