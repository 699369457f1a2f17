package io.actormesh.runtime.ingress.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.RequestExchange;
import io.actormesh.runtime.ingress.route.HeaderTemplate;
import io.actormesh.runtime.ingress.route.MediaTypeText;
import io.actormesh.runtime.ingress.route.ResponseCase;
import io.actormesh.runtime.ingress.route.ResponseContent;
import io.actormesh.runtime.ingress.route.ResponseMapping;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpCharset;
import org.apache.pekko.http.javadsl.model.HttpCharsets;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.MediaType;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Computes the headers and the media type that a route declares for a reply. */
record DeclaredHeaders(RequestExchange exchange, ResponseMapping mapping, @Nullable Object reply) {
  private static final Logger LOG = LoggerFactory.getLogger(DeclaredHeaders.class);
  private static final int MAX_NAME_CODE_POINTS = 255;
  private static final String LENGTH = "Content-Length";
  private static final Pattern CHARSET =
      Pattern.compile("(?i); *charset=\"?(\\p{Alnum}[\\w.:+-]*)");

  /** The routes that have logged an invalid media type. Uploaders could otherwise flood the log. */
  private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

  List<HttpHeader> of(ResponseCase selected) {
    List<HttpHeader> headers = new ArrayList<>(selected.headers().size());
    for (HeaderTemplate header : selected.headers()) {
      String value = header.expand(exchange.entityKey, exchange.message, reply);
      if (value != null && !header.name().equalsIgnoreCase(LENGTH)) {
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

  /** Returns the declared length of a streamed file, or empty if it is unknown. */
  OptionalLong length(ResponseCase selected) {
    for (HeaderTemplate header : selected.headers()) {
      String value = header.name().equalsIgnoreCase(LENGTH) ? expand(header) : null;
      if (value != null && !value.matches("\\d{1,18}")) {
        throw new InvalidRequestException(
            ProblemDetails.of(
                FailureCode.REPLY_NOT_SERIALIZABLE,
                "The declared Content-Length is invalid (expected: a number >= 0, or an empty"
                    + " Optional if the length is unknown)."));
      } else if (value != null) {
        return OptionalLong.of(Long.parseLong(value));
      }
    }
    return OptionalLong.empty();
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
            .map(text -> MediaTypeText.parseLeniently(text).orElseGet(this::invalidType))
            .orElse(ContentTypes.APPLICATION_OCTET_STREAM);
    if (content.kind() != ResponseContent.Kind.TEXT) {
      return type;
    }
    if (type instanceof ContentType.WithMissingCharset
        && type.mediaType() instanceof MediaType.WithOpenCharset open) {
      return open.toContentType(HttpCharsets.UTF_8);
    }
    return type.binary() && type.mediaType().isText() && !CHARSET.matcher(type.toString()).find()
        ? MediaTypeText.parseLeniently(type + "; charset=UTF-8").orElse(type)
        : type;
  }

  private ContentType invalidType() {
    if (WARNED.add(exchange.route.label())) {
      LOG.warn(
          "{} sends application/octet-stream, because the value for produces() is not a media type"
              + " such as image/png. Validate the type before storing it. This is logged once.",
          exchange.route.label());
    }
    return ContentTypes.APPLICATION_OCTET_STREAM;
  }

  /** Returns the bytes of a value that is text or bytes. */
  static byte[] encode(@Nullable Object value, ContentType type) {
    if (value instanceof String text) {
      return text.getBytes(
          type.getCharsetOption()
              .map(HttpCharset::nioCharset)
              .orElseGet(() -> charsetParameter(type)));
    }
    return value == null ? new byte[0] : (byte[]) value;
  }

  /** Returns the charset of a type whose parameters Pekko has not parsed. */
  private static Charset charsetParameter(ContentType type) {
    Matcher name = CHARSET.matcher(type.toString());
    return name.find() && Charset.isSupported(name.group(1))
        ? Charset.forName(name.group(1))
        : UTF_8;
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
