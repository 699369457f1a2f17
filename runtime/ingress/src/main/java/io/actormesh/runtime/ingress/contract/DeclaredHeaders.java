package io.actormesh.runtime.ingress.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.route.HeaderTemplate;
import io.actormesh.runtime.ingress.route.MediaTypeText;
import io.actormesh.runtime.ingress.route.ResponseCase;
import io.actormesh.runtime.ingress.route.ResponseContent;
import io.actormesh.runtime.ingress.route.ResponseMapping;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpCharset;
import org.apache.pekko.http.javadsl.model.HttpCharsets;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.MediaType;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.jspecify.annotations.Nullable;

/** Computes the headers and the media type that a route declares for a reply. */
record DeclaredHeaders(RequestExchange exchange, ResponseMapping mapping, @Nullable Object reply) {
  private static final int MAX_NAME_CODE_POINTS = 255;

  List<HttpHeader> of(ResponseCase selected) {
    List<HttpHeader> headers = new ArrayList<>(selected.headers().size());
    for (HeaderTemplate header : selected.headers()) {
      String value = header.expand(exchange.entityKey, exchange.message, reply);
      if (value != null) {
        headers.add(RawHeader.create(header.name(), value));
      }
    }
    ResponseContent content = selected.body().isEmpty() ? null : mapping.body().orElse(null);
    if (content == null) {
      return headers;
    }
    content
        .fileName()
        .ifPresent(
            name -> headers.add(RawHeader.create("Content-Disposition", attachment(expand(name)))));
    content
        .mediaType()
        .ifPresent(
            type -> {
              addIfAbsent(headers, "X-Content-Type-Options", "nosniff");
              if (type.constantValue().isEmpty()) {
                // An uploader may have chosen the type, and must not be able to run scripts in this
                // origin.
                addIfAbsent(headers, "Content-Security-Policy", "sandbox");
              }
            });
    return headers;
  }

  private static void addIfAbsent(List<HttpHeader> headers, String name, String value) {
    if (headers.stream().noneMatch(header -> header.name().equalsIgnoreCase(name))) {
      headers.add(RawHeader.create(name, value));
    }
  }

  ContentType contentType(ResponseContent content) {
    if (content.mediaType().isEmpty()) {
      return ContentTypes.APPLICATION_JSON;
    }
    ContentType type =
        content
            .mediaType()
            .map(this::expand)
            .flatMap(MediaTypeText::parse)
            .orElse(ContentTypes.APPLICATION_OCTET_STREAM);
    return content.kind() == ResponseContent.Kind.TEXT
            && type instanceof ContentType.WithMissingCharset
            && type.mediaType() instanceof MediaType.WithOpenCharset open
        ? open.toContentType(HttpCharsets.UTF_8)
        : type;
  }

  /** Returns the bytes of a value that is text or bytes. */
  static byte[] encode(@Nullable Object value, ContentType type) {
    if (value instanceof String text) {
      return text.getBytes(type.getCharsetOption().map(HttpCharset::nioCharset).orElse(UTF_8));
    }
    return value == null ? new byte[0] : (byte[]) value;
  }

  private @Nullable String expand(HeaderTemplate template) {
    return template.expandText(exchange.entityKey, exchange.message, reply);
  }

  /** Formats a name as RFC 6266 advises: in UTF-8, with an ASCII form for older clients. */
  static String attachment(@Nullable String fileName) {
    if (fileName == null) {
      return "attachment";
    }
    // Clients must not receive a path, or characters that make one extension look like another.
    int[] safe =
        fileName
            .replaceAll("[\\p{Cc}\\p{Cs}\\u202A-\\u202E\\u2066-\\u2069/\\\\]", "_")
            .codePoints()
            .limit(MAX_NAME_CODE_POINTS)
            .toArray();
    String name = new String(safe, 0, safe.length);
    String ascii = name.replaceAll("[^ -~]|[\"%;]", "_");
    String plain = "attachment; filename=\"" + ascii + '"';
    return ascii.equals(name)
        ? plain
        : plain
            + "; filename*=UTF-8''"
            + URLEncoder.encode(name, UTF_8).replace("+", "%20").replace("*", "%2A");
  }
}
