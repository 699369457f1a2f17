package io.actormesh.runtime.ingress.stream;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/** Reads the subprotocols that a WebSocket client offers. */
public final class WebSocketProtocols {

  public static final String HEADER = "Sec-WebSocket-Protocol";

  private static final String JSON = "json";
  private static final String TOKEN_PREFIX = "bearer.";

  private WebSocketProtocols() {}

  /** Returns the token from an offered subprotocol of the form {@code bearer.<token>}. */
  public static Optional<String> token(HttpRequest request) {
    return tokenProtocol(offered(request)).map(name -> name.substring(TOKEN_PREFIX.length()));
  }

  /**
   * Returns the subprotocol to confirm. A browser fails the connection unless the server confirms
   * one of the offered subprotocols, so the token subprotocol is echoed if the client does not
   * offer {@code json}.
   */
  public static Optional<String> select(HttpRequest request) {
    List<String> offered = offered(request);
    return offered.contains(JSON) ? Optional.of(JSON) : tokenProtocol(offered);
  }

  private static Optional<String> tokenProtocol(List<String> offered) {
    return offered.stream().filter(name -> name.startsWith(TOKEN_PREFIX)).findFirst();
  }

  private static List<String> offered(HttpRequest request) {
    List<String> offered = new ArrayList<>();
    for (HttpHeader header : request.getHeaders()) {
      if (header.name().equalsIgnoreCase(HEADER)) {
        Arrays.stream(header.value().split(",", -1)).map(String::strip).forEach(offered::add);
      }
    }
    return offered;
  }
}
