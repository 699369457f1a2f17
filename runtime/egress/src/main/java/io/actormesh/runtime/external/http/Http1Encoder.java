package io.actormesh.runtime.external.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.Map;
import org.apache.pekko.util.ByteString;

/**
 * Encodes the requests of one HTTP/1.1 connection, which {@link RequestHeads#problem} must have
 * validated. Unlike Netty's encoder, it needs no copy of the headers. Not thread-safe.
 */
final class Http1Encoder {

  private static final String CRLF = "\r\n";
  private static final int INITIAL_HEAD_CHARS = 384;

  private final ByteBufAllocator allocator;
  private final String origin;
  private final String defaultAuthority;
  private boolean chunked;

  /**
   * Creates an encoder.
   *
   * @param origin the scheme and authority for targets in the absolute form (RFC 9112, section
   *     3.2.2), or an empty string
   */
  Http1Encoder(ByteBufAllocator allocator, String origin, String defaultAuthority) {
    this.allocator = allocator;
    this.origin = origin;
    this.defaultAuthority = defaultAuthority;
  }

  /** Returns the request line and the headers, followed by the body unless it is streamed. */
  ByteBuf start(UpstreamRequest request) {
    StringBuilder head = new StringBuilder(INITIAL_HEAD_CHARS);
    head.append(request.method()).append(' ').append(origin).append(request.target());
    head.append(" HTTP/1.1\r\nhost: ");
    head.append(RequestHeads.authority(request, defaultAuthority)).append(CRLF);
    appendFields(head, request.headers(), false);
    if (RequestHeads.acceptsTrailers(request)) {
      head.append("te: trailers\r\nconnection: te\r\n");
    }
    long length = RequestHeads.contentLength(request);
    chunked = length < 0 && request.stream() != null && !request.isUpgrade();
    if (request.isUpgrade()) {
      head.append("upgrade: websocket\r\nconnection: upgrade\r\n");
    } else if (length >= 0) {
      head.append("content-length: ").append(length).append(CRLF);
    } else if (chunked) {
      head.append("transfer-encoding: chunked\r\n");
    }
    ByteString body = request.stream() == null ? request.body() : ByteString.emptyByteString();
    return join(head.append(CRLF).toString(), body, "");
  }

  /** Returns the next part of a streamed body. */
  ByteBuf chunk(ByteString data) {
    // An empty chunk would end a chunked body.
    return chunked && !data.isEmpty()
        ? join(Integer.toHexString(data.size()) + CRLF, data, CRLF)
        : Unpooled.wrappedBuffer(data.toArrayUnsafe());
  }

  /** Returns the end of a streamed body. Only a chunked body can have trailers. */
  ByteBuf finish(HttpHeaders trailers) {
    if (!chunked) {
      return Unpooled.EMPTY_BUFFER;
    }
    StringBuilder end = new StringBuilder("0\r\n");
    appendFields(end, trailers, true);
    return join(end.append(CRLF).toString(), ByteString.emptyByteString(), "");
  }

  private static void appendFields(StringBuilder text, HttpHeaders source, boolean trailers) {
    for (var fields = source.iteratorCharSequence(); fields.hasNext(); ) {
      Map.Entry<CharSequence, CharSequence> field = fields.next();
      CharSequence name = field.getKey();
      if (!RequestHeads.isSetByTransport(name)
          && !(trailers && HttpHeaderNames.TRAILER.contentEqualsIgnoreCase(name))) {
        text.append(name.toString()).append(": ").append(field.getValue().toString()).append(CRLF);
      }
    }
  }

  private ByteBuf join(String prefix, ByteString data, String suffix) {
    ByteBuf bytes = allocator.ioBuffer(prefix.length() + data.size() + suffix.length());
    bytes.writeBytes(prefix.getBytes(ISO_8859_1));
    if (!data.isEmpty()) {
      bytes.writeBytes(data.toArrayUnsafe()).writeBytes(suffix.getBytes(ISO_8859_1));
    }
    return bytes;
  }
}
