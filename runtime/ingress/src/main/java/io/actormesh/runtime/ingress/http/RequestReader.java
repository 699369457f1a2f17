package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.ingress.connection.CompressedTags;
import io.actormesh.runtime.ingress.connection.RequestClient;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpMethod;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.RequestEntity;
import org.apache.pekko.http.javadsl.model.RequestEntityAcceptances;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.scaladsl.model.AttributeKey;
import org.apache.pekko.http.scaladsl.model.HttpHeader;
import org.apache.pekko.http.scaladsl.model.HttpProtocol;
import org.apache.pekko.http.scaladsl.model.HttpProtocols;
import org.apache.pekko.http.scaladsl.model.IllegalUriException;
import org.apache.pekko.http.scaladsl.model.Uri;
import org.apache.pekko.http.scaladsl.model.headers.Host;
import org.jspecify.annotations.Nullable;
import scala.collection.immutable.ArraySeq$;
import scala.collection.immutable.Map.Map2;
import scala.collection.immutable.Seq;

/**
 * Converts Netty's requests to Pekko HTTP's model. Each connection has a dedicated instance that
 * caches parsed headers, because a client repeats most of its headers in every request. Not
 * thread-safe.
 */
final class RequestReader {

  private static final Host NO_HOST = Host.apply("localhost");

  /**
   * The maximum number of headers that are cached from the previous request. Most clients send
   * fewer.
   */
  private static final int MAX_CACHED_HEADERS = 16;

  private static final int MAX_CACHED_LENGTH = 256;

  /** The maximum length of the {@code Host} header, which fits the longest DNS name plus a port. */
  private static final int MAX_HOST_LENGTH = 262;

  private final boolean secure;
  private final RemoteAddress address;
  private final HttpHeader[] cachedHeaders = new HttpHeader[MAX_CACHED_HEADERS];
  private String hostText = "";
  private Host host = NO_HOST;
  private Seq<HttpHeader> hosts = seq(NO_HOST);
  private @Nullable ParsedTarget cachedTarget;
  private String typeText = "application/json";
  private ContentType type = ContentTypes.APPLICATION_JSON;

  /** The problem of the current request that only a proxy route tolerates, or null. */
  private @Nullable ProblemDetails tolerated;

  private record ParsedTarget(String text, Uri uri, String path) {}

  /**
   * Creates a reader for one connection.
   *
   * @param client the client's address
   */
  RequestReader(boolean secure, InetSocketAddress client) {
    this.secure = secure;
    this.address = RemoteAddress.create(client);
  }

  /**
   * Starts a request, and returns the content type of its body.
   *
   * @param text the value of the {@code Content-Type} header, or null if it is absent
   * @param bodiless whether the request has no body, in which case the header is ignored
   */
  ContentType contentType(@Nullable String text, boolean bodiless) {
    tolerated = null;
    if (text == null || bodiless || text.isBlank()) {
      return ContentTypes.APPLICATION_OCTET_STREAM;
    }
    if (text.equals(typeText)) {
      return type;
    }
    // Media type parameters are dropped: they do not affect how a body is read, and clients often
    // get their syntax wrong.
    var parsed =
        org.apache.pekko.http.scaladsl.model.ContentType.parse(text.split(";", 2)[0].strip());
    if (parsed.isLeft()) {
      tolerate(400, "the Content-Type header is not a valid media type.");
      return ContentTypes.APPLICATION_OCTET_STREAM;
    }
    ContentType result = (ContentType) parsed.toOption().get();
    if (text.length() <= MAX_CACHED_LENGTH) {
      type = result;
      typeText = text;
    }
    return result;
  }

  /** Converts an HTTP/1.1 or HTTP/1.0 request. */
  org.apache.pekko.http.javadsl.model.HttpRequest read(
      HttpRequest head, RequestEntity entity, RequestClient client)
      throws RejectedRequestException {
    HttpProtocol protocol = protocol(head.protocolVersion());
    HttpMethod method = method(head.method().name());
    List<String> hostValues = head.headers().getAll(HttpHeaderNames.HOST);
    // The Host header is optional in HTTP/1.0, which some load balancers use for health checks.
    boolean hostRequired = protocol.equals(HttpProtocols.HTTP$div1$u002E1());
    if (hostValues.size() > 1 || (hostValues.isEmpty() && hostRequired)) {
      throw new RejectedRequestException(400, "the request must have exactly one Host header.");
    }
    Seq<HttpHeader> headers = headers(head.headers().iteratorCharSequence(), client);
    Uri target = uri(head.uri(), hostValues.isEmpty() ? "" : hostValues.get(0), client);
    return request(method, target, headers, entity, protocol, client);
  }

  /** Converts an HTTP/2 request. */
  org.apache.pekko.http.javadsl.model.HttpRequest read(
      Http2Headers head, RequestEntity entity, RequestClient client)
      throws RejectedRequestException {
    HttpMethod method = method(head.method().toString());
    joinCookies(head);
    CharSequence authority = head.authority() == null ? head.get("host") : head.authority();
    return request(
        method,
        uri(head.path().toString(), authority == null ? "" : authority.toString(), client),
        headers(head, client),
        entity,
        HttpProtocols.HTTP$div2$u002E0(),
        client);
  }

  /**
   * Joins the cookie fields into one header. Browsers send each cookie as a separate HTTP/2 field
   * (RFC 9113, section 8.2.3).
   */
  private static void joinCookies(Http2Headers head) {
    if (head.contains(HttpHeaderNames.COOKIE)) {
      head.set(HttpHeaderNames.COOKIE, String.join("; ", head.getAll(HttpHeaderNames.COOKIE)));
    }
  }

  private org.apache.pekko.http.javadsl.model.HttpRequest request(
      HttpMethod method,
      Uri target,
      Seq<HttpHeader> headers,
      RequestEntity entity,
      HttpProtocol protocol,
      RequestClient client)
      throws RejectedRequestException {
    try {
      org.apache.pekko.http.javadsl.model.HttpRequest request =
          new org.apache.pekko.http.scaladsl.model.HttpRequest(
              (org.apache.pekko.http.scaladsl.model.HttpMethod) method,
              target,
              headers,
              attributes(client),
              (org.apache.pekko.http.scaladsl.model.RequestEntity) entity,
              protocol);
      return tolerated == null
          ? request
          : request.addAttribute(RejectedRequest.UNLESS_PROXIED, tolerated);
    } catch (IllegalArgumentException conflict) {
      throw new RejectedRequestException(422, "the request method does not allow a body.");
    }
  }

  /** Returns the effective request URI, and records the target and its path in the client. */
  private Uri uri(String target, String authority, RequestClient client)
      throws RejectedRequestException {
    client.setTarget(target);
    // A gRPC client sends its whole target as the authority, which can be a list of addresses.
    String hostHeader = client.isGrpc() && authority.length() > MAX_HOST_LENGTH ? "" : authority;
    if (hostHeader.length() > MAX_HOST_LENGTH) {
      throw new RejectedRequestException(
          400, "the Host header exceeds the limit of " + MAX_HOST_LENGTH + " characters.");
    }
    if (!hostHeader.equals(hostText)) {
      host = hostHeader.isEmpty() ? NO_HOST : parseHost(hostHeader, client.isGrpc());
      hosts = seq(host);
      hostText = hostHeader;
      cachedTarget = null;
    }
    ParsedTarget parsed = cachedTarget;
    if (parsed == null || !parsed.text().equals(target)) {
      parsed = parseTarget(target);
      cachedTarget = tolerated == null && target.length() <= MAX_CACHED_LENGTH ? parsed : null;
    }
    client.setPath(parsed.path());
    return parsed.uri();
  }

  private ParsedTarget parseTarget(String target) throws RejectedRequestException {
    try {
      Uri uri = RequestTarget.parse(target, host, hosts, secure);
      return new ParsedTarget(target, uri, RequestTarget.pathString(target, uri));
    } catch (IllegalUriException invalid) {
      String reason = withPeriod(invalid.info().summary());
      int query = target.indexOf('?');
      if (query < 0 || !target.startsWith("/")) {
        throw new RejectedRequestException(400, reason);
      }
      tolerate(400, reason);
      return parseTarget(target.substring(0, query));
    }
  }

  private void tolerate(int status, String reason) {
    tolerated = new RejectedRequestException(status, reason).problem();
  }

  private static Host parseHost(String text, boolean lenient) throws RejectedRequestException {
    if (org.apache.pekko.http.javadsl.model.HttpHeader.parse("Host", text) instanceof Host host) {
      return host;
    }
    if (lenient) {
      return NO_HOST;
    }
    throw new RejectedRequestException(400, "the Host header is not a valid host name or address.");
  }

  /** Returns a placeholder for a request that could not be parsed. */
  org.apache.pekko.http.javadsl.model.HttpRequest placeholder(
      RejectedRequest rejected, RequestClient client) {
    return org.apache.pekko.http.javadsl.model.HttpRequest.create()
        .addAttribute(AttributeKeys.remoteAddress, address)
        .addAttribute(RequestClient.KEY, client)
        .addAttribute(RejectedRequest.KEY, rejected);
  }

  private Map2<AttributeKey<?>, Object> attributes(RequestClient client) {
    return new Map2<>(
        (AttributeKey<?>) AttributeKeys.remoteAddress,
        address,
        (AttributeKey<?>) RequestClient.KEY,
        client);
  }

  private static HttpProtocol protocol(HttpVersion version) throws RejectedRequestException {
    if (version.equals(HttpVersion.HTTP_1_1)) {
      return HttpProtocols.HTTP$div1$u002E1();
    }
    if (version.equals(HttpVersion.HTTP_1_0)) {
      return HttpProtocols.HTTP$div1$u002E0();
    }
    throw new RejectedRequestException(505, "unsupported HTTP version " + version + ".");
  }

  private HttpMethod method(String name) throws RejectedRequestException {
    Optional<HttpMethod> known = HttpMethods.lookup(name);
    if (known.isPresent()) {
      return known.get();
    }
    // Some servers convert the method to uppercase, so "delete" could evade a rule for DELETE.
    if (!name.matches("[A-Z][A-Z_-]{0,31}")) {
      throw new RejectedRequestException(501, "unknown request method.");
    }
    tolerate(501, "unknown request method.");
    return HttpMethods.custom(name, false, false, RequestEntityAcceptances.Expected);
  }

  private Seq<HttpHeader> headers(
      Iterator<Map.Entry<CharSequence, CharSequence>> all, RequestClient client) {
    List<HttpHeader> headers = new ArrayList<>(16);
    while (all.hasNext()) {
      Map.Entry<CharSequence, CharSequence> header = all.next();
      if (!isPseudoOrEntityHeader(header.getKey())) {
        headers.add(header(headers.size(), header.getKey(), header.getValue(), client));
      }
    }
    return seq(headers.toArray(HttpHeader[]::new));
  }

  private Seq<HttpHeader> headers(Http2Headers all, RequestClient client) {
    List<HttpHeader> headers = new ArrayList<>(all.size());
    for (Map.Entry<CharSequence, CharSequence> header : all) {
      if (!isPseudoOrEntityHeader(header.getKey())) {
        // An entry of the HPACK table caches its strings, so a repeated header is compared by
        // identity.
        headers.add(
            header(
                headers.size(), header.getKey().toString(), header.getValue().toString(), client));
      }
    }
    return seq(headers.toArray(HttpHeader[]::new));
  }

  /**
   * Returns a header object, reusing the header at the same index of the previous request if its
   * name and value are equal.
   */
  private HttpHeader header(
      int index, CharSequence name, CharSequence value, RequestClient client) {
    if (CompressedTags.isReturned(name, value)) {
      client.setCompressedTags(value.toString());
      return (HttpHeader)
          RawHeader.create(name.toString(), CompressedTags.restore(value.toString()));
    }
    HttpHeader cached = index < MAX_CACHED_HEADERS ? cachedHeaders[index] : null;
    if (cached != null
        && cached.name().contentEquals(name)
        && cached.value().contentEquals(value)) {
      return cached;
    }
    HttpHeader created = (HttpHeader) RawHeader.create(name.toString(), value.toString());
    if (index < MAX_CACHED_HEADERS && name.length() + value.length() <= MAX_CACHED_LENGTH) {
      cachedHeaders[index] = created;
    }
    return created;
  }

  /**
   * Returns whether the header is a pseudo-header or an entity header. Pekko's model represents
   * these in the request or its entity instead of in the header list.
   */
  private static boolean isPseudoOrEntityHeader(CharSequence name) {
    return name.charAt(0) == ':'
        || AsciiString.contentEqualsIgnoreCase(name, HttpHeaderNames.CONTENT_LENGTH)
        || AsciiString.contentEqualsIgnoreCase(name, HttpHeaderNames.CONTENT_TYPE)
        || AsciiString.contentEqualsIgnoreCase(name, HttpHeaderNames.TRANSFER_ENCODING);
  }

  private static String withPeriod(String summary) {
    return summary.endsWith(".") ? summary : summary + ".";
  }

  @SuppressWarnings("unchecked") // The cast is safe because the array contains only headers.
  private static Seq<HttpHeader> seq(HttpHeader... headers) {
    return (Seq<HttpHeader>) (Seq<?>) ArraySeq$.MODULE$.unsafeWrapArray(headers);
  }
}
