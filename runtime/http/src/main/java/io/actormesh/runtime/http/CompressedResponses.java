package io.actormesh.runtime.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Compresses HTTP responses with gzip if the client accepts it and the body is text of at least
 * {@value #MIN_SIZE} bytes. Responses that already have a content encoding are not compressed.
 * Streaming responses are not compressed either, because each element must be sent immediately.
 * HTTP/1.0 clients never receive compressed responses, because many of them send {@code
 * Accept-Encoding} but cannot decode gzip.
 */
public final class CompressedResponses {

  /**
   * The minimum body size to compress, in bytes. Smaller bodies fit in one or two packets anyway.
   */
  static final int MIN_SIZE = 2048;

  /**
   * The number of bytes that are compressed at a time. A larger body is compressed while it is
   * being sent, so the response has no {@code Content-Length}.
   */
  static final int CHUNK_SIZE = 64 * 1024;

  private static final HttpHeader GZIP = RawHeader.create("Content-Encoding", "gzip");
  private static final HttpHeader VARY = RawHeader.create("Vary", "Accept-Encoding");

  private CompressedResponses() {}

  /** Returns the response, compressed if it is eligible and the request accepts gzip. */
  public static HttpResponse compressIfAccepted(HttpRequest request, HttpResponse response) {
    return compressIfAccepted(request, response, tag -> tag.startsWith("W/") ? tag : "W/" + tag);
  }

  /**
   * Returns the response, compressed if it is eligible and the request accepts gzip.
   *
   * @param retag returns the entity tag of the compressed bytes, which differ from the original
   *     ones
   */
  public static HttpResponse compressIfAccepted(
      HttpRequest request, HttpResponse response, UnaryOperator<String> retag) {
    if (!(response.entity() instanceof HttpEntity.Strict body)
        || body.getData().size() < MIN_SIZE
        || !isText(body.getContentType())
        // A Content-Range header refers to the uncompressed bytes.
        || response.getHeader("Content-Range").isPresent()
        || response.getHeader("Content-Encoding").isPresent()) {
      return response;
    }
    if (!acceptsGzip(request)) {
      return response.addHeader(VARY);
    }
    List<HttpHeader> headers = new ArrayList<>(List.of(GZIP, VARY));
    // Ranges are served only from the uncompressed bytes.
    response
        .removeHeader("Accept-Ranges")
        .getHeaders()
        .forEach(
            header ->
                headers.add(
                    header.is("etag")
                        ? RawHeader.create("ETag", retag.apply(header.value()))
                        : header));
    return response.withHeaders(headers).withEntity(compressed(body));
  }

  private static HttpEntity.Strict compressStrict(ContentType type, byte[] uncompressed) {
    return HttpEntities.create(type, GzipChunks.compressAll(uncompressed));
  }

  private static org.apache.pekko.http.javadsl.model.ResponseEntity compressed(
      HttpEntity.Strict body) {
    byte[] uncompressed = body.getData().toArrayUnsafe();
    return uncompressed.length <= CHUNK_SIZE
        ? compressStrict(body.getContentType(), uncompressed)
        : HttpEntities.create(
            body.getContentType(),
            Source.fromIterator(() -> new GzipChunks(uncompressed, CHUNK_SIZE)));
  }

  private static boolean isText(ContentType type) {
    String subtype = type.mediaType().subType();
    return type.mediaType().mainType().equals("text")
        || subtype.endsWith("json")
        || subtype.endsWith("javascript")
        || subtype.endsWith("xml")
        || subtype.startsWith("openmetrics");
  }

  private static boolean acceptsGzip(HttpRequest request) {
    return !request.protocol().value().equals("HTTP/1.0")
        && request
            .getHeader("Accept-Encoding")
            .filter(header -> acceptsGzip(header.value()))
            .isPresent();
  }

  /**
   * Returns whether an {@code Accept-Encoding} value accepts gzip and does not prefer {@code
   * identity} to it.
   */
  static boolean acceptsGzip(String acceptEncoding) {
    double gzip = -1;
    double wildcard = -1;
    double identity = 0;
    for (String coding : acceptEncoding.toLowerCase(Locale.ROOT).split(",", -1)) {
      String[] parts = coding.split(";", 2);
      double quality = parts.length == 1 ? 1 : quality(parts[1]);
      switch (parts[0].strip()) {
        case "gzip", "x-gzip" -> gzip = Math.max(gzip, quality);
        case "*" -> wildcard = quality;
        case "identity" -> identity = quality;
        default -> {
          // Other content codings are not supported.
        }
      }
    }
    double gzipQuality = gzip < 0 ? wildcard : gzip;
    return gzipQuality > 0 && gzipQuality >= identity;
  }

  private static double quality(String parameter) {
    String text = parameter.strip();
    try {
      return text.startsWith("q=") ? Double.parseDouble(text.substring(2).strip()) : 1;
    } catch (NumberFormatException e) {
      return 0;
    }
  }
}
