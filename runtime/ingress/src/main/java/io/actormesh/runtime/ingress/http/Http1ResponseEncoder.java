package io.actormesh.runtime.ingress.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpResponseEncoder;
import java.util.OptionalLong;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/**
 * The encoder of HTTP/1.1 responses. A complete response is encoded with {@link #head}, which
 * avoids converting it to Netty's model, and passes through this handler as bytes.
 */
final class Http1ResponseEncoder extends HttpResponseEncoder {

  private static final String CRLF = "\r\n";
  private static final int INITIAL_HEAD_CHARS = 320;
  private static final int RESET_CONTENT = 205;
  private static final int NOT_MODIFIED = 304;

  @Override
  public boolean acceptOutboundMessage(Object message) throws Exception {
    return !(message instanceof ByteBuf) && super.acceptOutboundMessage(message);
  }

  /** Returns whether the status allows the response to carry body bytes. */
  static boolean allowsContent(HttpResponse response) {
    return ResponseHead.hasBody(response) && response.status().intValue() != RESET_CONTENT;
  }

  /**
   * Returns the status line and the headers of a complete response. The server's own headers
   * replace those of the response.
   *
   * @param connection the value of the {@code Connection} header, or null to add none
   */
  static byte[] head(HttpResponse response, int length, String date, @Nullable String connection) {
    int status = response.status().intValue();
    boolean hasBody = ResponseHead.hasBody(response);
    boolean typed = hasBody && ResponseHead.hasContentType(response, OptionalLong.of(length));
    StringBuilder head = new StringBuilder(INITIAL_HEAD_CHARS);
    head.append("HTTP/1.1 ").append(status).append(' ');
    head.append(ResponseHead.requireSingleLine(response.status().reason())).append(CRLF);
    for (HttpHeader header : response.getHeaders()) {
      boolean replaced =
          switch (header.lowercaseName()) {
            case "date", "transfer-encoding" -> true;
            case "content-length" -> status != NOT_MODIFIED;
            case "content-type" -> typed;
            case "connection" -> connection != null;
            default -> false;
          };
      if (!replaced) {
        append(head, header.name(), ResponseHead.requireSingleLine(header.value()));
      }
    }
    append(head, "Date", date);
    if (typed) {
      append(head, "Content-Type", ResponseHead.contentType(response));
    }
    if (hasBody) {
      head.append("Content-Length: ").append(status == RESET_CONTENT ? 0 : length).append(CRLF);
    }
    if (connection != null) {
      append(head, "Connection", connection);
    }
    return head.append(CRLF).toString().getBytes(ISO_8859_1);
  }

  private static void append(StringBuilder head, String name, String value) {
    head.append(name).append(": ").append(value).append(CRLF);
  }
}
