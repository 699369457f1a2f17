package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.client.HttpDateParser;
import io.actormesh.runtime.ingress.http.PublishedBody;
import io.actormesh.runtime.ingress.route.FileBody;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.ResponseEntity;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Serves range requests (RFC 9110, section 14). {@link ConditionalResponses} applies them. */
public final class Ranges {
  private static final HttpHeader ACCEPT_BYTES = RawHeader.create("Accept-Ranges", "bytes");

  /** The range of a {@link PublishedBody} to send. The route's publisher must omit the rest. */
  public static final AttributeKey<ByteRange> SELECTED =
      AttributeKey.create("selected-range", ByteRange.class);

  private Ranges() {}

  /**
   * Returns the response with {@code Accept-Ranges}, or a 206 or 416 response in its place. Only a
   * 200 response of a known length to a GET or HEAD request is changed.
   *
   * @param offset the position in the file at which the response's stream starts
   */
  static HttpResponse apply(HttpRequest request, HttpResponse response, long offset) {
    ResponseEntity entity = response.entity();
    PublishedBody published = response.getAttribute(PublishedBody.KEY).orElse(null);
    long length =
        (published == null ? entity.getContentLengthOption() : published.length()).orElse(0);
    if (!acceptsRanges(request, response, length)) {
      return response;
    }
    ByteRange range = select(request, response, length).orElse(null);
    if (range != null && range.size() == 0) {
      return HttpResponse.create()
          .withStatus(StatusCodes.RANGE_NOT_SATISFIABLE)
          .addHeader(RawHeader.create("Content-Range", "bytes */" + length));
    }
    HttpResponse whole =
        response.getHeader("Accept-Ranges").isEmpty() ? response.addHeader(ACCEPT_BYTES) : response;
    if (range == null) {
      return whole;
    }
    String positions = "bytes " + range.start() + "-" + (range.end() - 1) + "/" + length;
    HttpResponse partial =
        whole
            .withStatus(StatusCodes.PARTIAL_CONTENT)
            .removeHeader("Content-Digest")
            .removeHeader("Content-MD5")
            .addHeader(RawHeader.create("Content-Range", positions));
    return published == null
        ? partial.withEntity(slice(response, range, offset, length))
        : partial
            .addAttribute(SELECTED, range)
            .addAttribute(
                PublishedBody.KEY,
                new PublishedBody(published.chunks(), OptionalLong.of(range.size())));
  }

  private static ResponseEntity slice(
      HttpResponse response, ByteRange range, long offset, long length) {
    ResponseEntity entity = response.entity();
    if (entity instanceof HttpEntity.Strict strict) {
      return HttpEntities.create(
          entity.getContentType(), strict.getData().slice((int) range.start(), (int) range.end()));
    }
    Optional<FileBody> file = FileBody.of(response);
    Optional<ByteString> bytes = file.flatMap(it -> it.readShort(range.start(), range.end()));
    if (bytes.isPresent()) {
      return HttpEntities.create(entity.getContentType(), bytes.get());
    }
    Source<ByteString, ?> part =
        file.isPresent()
            ? file.get()
                .read(range.start(), range.end())
                .via(new RangeSlice(range, range.start(), length))
            : entity.getDataBytes().via(new RangeSlice(range, offset, length));
    return HttpEntities.create(entity.getContentType(), range.size(), part);
  }

  /** Returns a flow that fails before its last byte unless the stream has the given length. */
  public static Flow<ByteString, ByteString, NotUsed> requireLength(long length) {
    return Flow.fromGraph(new RangeSlice(new ByteRange(0, length), 0, length));
  }

  /** Returns the first position that a request names, or 0 if it depends on the file's length. */
  public static long requestedOffset(HttpRequest request) {
    return header(request)
        .filter(header -> !header.matches("[^0-9]*-.*"))
        .flatMap(header -> ByteRange.parse(header, Long.MAX_VALUE))
        .map(ByteRange::start)
        .orElse(0L);
  }

  /** Returns whether the response to a request will be a range that starts at the offset. */
  public static boolean startsAt(HttpRequest request, HttpResponse head, long length, long offset) {
    return acceptsRanges(request, head, length)
        && select(request, head, length)
            .filter(range -> range.size() > 0 && range.start() == offset)
            .isPresent();
  }

  private static boolean acceptsRanges(HttpRequest request, HttpResponse response, long length) {
    return length > 0
        && response.status().intValue() == 200
        && (request.method() == HttpMethods.GET || request.method() == HttpMethods.HEAD)
        && response.getHeader("Content-Range").isEmpty()
        && response
            .getHeader("Accept-Ranges")
            .map(units -> units.value().equalsIgnoreCase("bytes"))
            .orElse(true);
  }

  private static Optional<String> header(HttpRequest request) {
    return request.method() == HttpMethods.GET
        ? request.getHeader("Range").map(HttpHeader::value)
        : Optional.empty();
  }

  private static Optional<ByteRange> select(HttpRequest request, HttpResponse head, long length) {
    return header(request)
        .filter(
            range ->
                request.getHeader("If-Range").map(copy -> matches(copy.value(), head)).orElse(true))
        .flatMap(range -> ByteRange.parse(range, length));
  }

  /** Returns whether the validator of the client's partial copy identifies the current file. */
  private static boolean matches(String validator, HttpResponse head) {
    Optional<Instant> date = HttpDateParser.parse(validator);
    return date.isPresent()
        ? date.equals(head.getHeader("Last-Modified").flatMap(h -> HttpDateParser.parse(h.value())))
        : !validator.startsWith("W/")
            && head.getHeader("ETag").filter(tag -> tag.value().equals(validator)).isPresent();
  }
}
