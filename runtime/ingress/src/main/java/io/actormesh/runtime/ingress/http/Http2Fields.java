package io.actormesh.runtime.ingress.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.ReadOnlyHttp2Headers;
import io.netty.util.AsciiString;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/**
 * Converts the response headers and trailers of one HTTP/2 connection to Netty's model. A field
 * that equals the field at the same position of the previous response reuses its {@link
 * AsciiString}s, which the HPACK encoder finds in its table without hashing or comparing them. Not
 * thread-safe.
 */
final class Http2Fields {

  private static final int MAX_CACHED_HEADERS = 16;
  private static final int MAX_CACHED_TRAILERS = 4;
  private static final int MAX_CACHED_LENGTH = 128;

  private static final String DATE = "date";
  private static final String CONTENT_TYPE = "content-type";
  private static final String CONTENT_LENGTH = "content-length";
  private static final AsciiString REQUEST_ID = AsciiString.cached("x-request-id");
  private static final AsciiString TRACE_PARENT = AsciiString.cached("traceparent");

  private final DateHeader dates;
  private final Block headers = new Block(MAX_CACHED_HEADERS);
  private final Block trailers = new Block(MAX_CACHED_TRAILERS);

  Http2Fields(DateHeader dates) {
    this.dates = dates;
  }

  /**
   * Returns whether a header has a different value in every response. Indexing such a header would
   * only evict useful entries from the HPACK table.
   */
  static boolean isUnique(CharSequence name) {
    return REQUEST_ID.contentEquals(name) || TRACE_PARENT.contentEquals(name);
  }

  Http2Headers headers(HttpResponse response, OptionalLong length) {
    boolean hasBody = ResponseHead.hasBody(response);
    boolean addType = hasBody && ResponseHead.hasContentType(response, length);
    boolean addLength = hasBody && length.isPresent();
    headers.clear();
    for (HttpHeader header : response.getHeaders()) {
      String name = header.lowercaseName();
      boolean replaced =
          name.equals(DATE)
              || (addType && name.equals(CONTENT_TYPE))
              || (addLength && name.equals(CONTENT_LENGTH));
      if (!replaced) {
        headers.add(name, header.value());
      }
    }
    headers.add(DATE, dates.now());
    if (addType) {
      headers.add(CONTENT_TYPE, ResponseHead.contentType(response));
    }
    if (addLength) {
      headers.add(CONTENT_LENGTH, Long.toString(length.getAsLong()));
    }
    AsciiString status = HttpResponseStatus.valueOf(response.status().intValue()).codeAsText();
    return ReadOnlyHttp2Headers.serverHeaders(false, status, headers.take());
  }

  Http2Headers trailers(List<HttpHeader> fields) {
    trailers.clear();
    for (HttpHeader field : fields) {
      trailers.add(field.lowercaseName(), field.value());
    }
    return ReadOnlyHttp2Headers.trailers(false, trailers.take());
  }

  /** A builder of an array in which names and values alternate. */
  private static final class Block {
    private static final AsciiString[] EMPTY = {};

    private final @Nullable String[] cachedTexts;
    private final AsciiString[] cachedBytes;
    private AsciiString[] items = EMPTY;
    private int size;

    Block(int cachedFields) {
      this.cachedTexts = new String[2 * cachedFields];
      this.cachedBytes = new AsciiString[2 * cachedFields];
    }

    /** Starts a block, with room for as many fields as the previous block had. */
    void clear() {
      items = new AsciiString[size];
      size = 0;
    }

    void add(String name, String value) {
      if (size >= items.length - 1) {
        items = Arrays.copyOf(items, 2 * size + 2);
      }
      append(name);
      append(value);
    }

    private void append(String text) {
      boolean cacheable = size < cachedTexts.length && text.length() <= MAX_CACHED_LENGTH;
      AsciiString bytes;
      if (cacheable && text.equals(cachedTexts[size])) {
        bytes = cachedBytes[size];
      } else {
        bytes = new AsciiString(ResponseHead.requireSingleLine(text).getBytes(ISO_8859_1), false);
        if (cacheable) {
          cachedTexts[size] = text;
          cachedBytes[size] = bytes;
        }
      }
      items[size++] = bytes;
    }

    AsciiString[] take() {
      AsciiString[] block = size == items.length ? items : Arrays.copyOf(items, size);
      items = EMPTY;
      return block;
    }
  }
}
