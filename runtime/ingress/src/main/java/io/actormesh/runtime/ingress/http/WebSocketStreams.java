package io.actormesh.runtime.ingress.http;

import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The streams that serve a WebSocket, attached as an attribute to the response that accepts its
 * handshake.
 *
 * @param incoming receives the client's messages; completed when the client closes the WebSocket
 * @param outgoing emits the text messages to send, in UTF-8; the WebSocket is closed when this
 *     source terminates
 */
public record WebSocketStreams(Sink<WebSocketMessage, ?> incoming, Source<byte[], ?> outgoing) {

  static final AttributeKey<WebSocketStreams> KEY =
      AttributeKey.create("web-socket-streams", WebSocketStreams.class);

  /** Returns the {@code 101 Switching Protocols} response that accepts a valid handshake. */
  public HttpResponse response() {
    return HttpResponse.create()
        .withStatus(StatusCodes.SWITCHING_PROTOCOLS)
        .addAttribute(KEY, this);
  }
}
