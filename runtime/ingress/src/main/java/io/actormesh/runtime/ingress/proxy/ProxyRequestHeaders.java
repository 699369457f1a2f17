package io.actormesh.runtime.ingress.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.config.HeaderFilter;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.config.ProxyRouteSettings;
import io.actormesh.runtime.config.RouteBackend;
import io.actormesh.runtime.ingress.request.AttachedRequest;
import io.actormesh.runtime.ingress.request.IngressSettings;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValidationUtil;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.Uri;
import org.jspecify.annotations.Nullable;

/** Builds the headers and trailers of a proxied request. Immutable. */
final class ProxyRequestHeaders {

  private static final AsciiString IDENTITY = AsciiString.cached("mesh-identity");
  private static final AsciiString REQUEST_ID = AsciiString.cached("x-request-id");
  private static final AsciiString FORWARDED_FOR = AsciiString.cached("x-forwarded-for");
  static final AsciiString FORWARDED_HOST = AsciiString.cached("x-forwarded-host");
  static final AsciiString FORWARDED_PROTO = AsciiString.cached("x-forwarded-proto");
  static final AsciiString FORWARDED_PREFIX = AsciiString.cached("x-forwarded-prefix");

  private final ProxyRouteSettings route;
  private final RouteBackend backend;

  private final String scheme;

  /** The lowercase name of the header with the ingress's API key, or an empty string. */
  private final String apiKeyHeader;

  ProxyRequestHeaders(ProxyRouteSettings route, RouteBackend backend, IngressSettings ingress) {
    IngressSecurity.ApiKeys keys = ingress.security().auth().apiKeys();
    this.route = route;
    this.backend = backend;

    this.scheme = ingress.listener().tls().isPresent() ? "https" : "http";
    this.apiKeyHeader = keys.configured() ? keys.header().toLowerCase(Locale.ROOT) : "";
  }

  /**
   * Returns the headers to send. The call path adds the trace context.
   *
   * @param identity the authenticated client, or null
   * @throws InvalidRequestException if a header has an illegal character
   */
  HttpHeaders headers(AttachedRequest request, @Nullable String identity) {
    HttpHeaders headers = clientHeaders(request.http());
    addForwarding(headers, request);
    headers.add(REQUEST_ID, request.exchange.head.requestId());
    if (identity != null) {
      headers.add(
          IDENTITY, ProxyPaths.escape(new String(identity.getBytes(UTF_8), ISO_8859_1), "%"));
    }
    String contentType = request.client().contentType();
    if (contentType != null) {
      addValidated(headers, HttpHeaderNames.CONTENT_TYPE, contentType);
    }
    for (HeaderFilter filter : backend.requestHeaders()) {
      HeaderFilters.apply(filter, headers);
    }
    return headers;
  }

  private static void addValidated(HttpHeaders headers, CharSequence name, String value) {
    if (!isLegal(name, value)) {
      throw ProxyProblems.invalid("A request header contains an illegal character.");
    }
    headers.add(name, value);
  }

  private static boolean isLegal(CharSequence name, String value) {
    return !name.isEmpty()
        && HttpHeaderValidationUtil.validateToken(name) < 0
        && HttpHeaderValidationUtil.validateValidHeaderValue(value) < 0;
  }

  /**
   * Creates headers that do not validate the values that the ingress generates. The transport
   * validates all headers before it sends them. The constructor is deprecated, but its replacement
   * is missing from older Netty versions.
   */
  @SuppressWarnings("deprecation")
  private static HttpHeaders newUnvalidatedHeaders() {
    return new DefaultHttpHeaders(false);
  }

  /** Returns the trailers to send. Those that are illegal or reserved are dropped. */
  HttpHeaders trailers(List<Map.Entry<String, String>> received) {
    HttpHeaders trailers = new DefaultHttpHeaders();
    for (Map.Entry<String, String> field : received) {
      if (isForwarded(field.getKey().toLowerCase(Locale.ROOT), false)
          && isLegal(field.getKey(), field.getValue())) {
        trailers.add(field.getKey(), field.getValue());
      }
    }
    return trailers;
  }

  private HttpHeaders clientHeaders(HttpRequest request) {

    HttpHeaders headers = newUnvalidatedHeaders();
    Set<String> listed = Set.of();
    boolean acceptsTrailers = route.grpc();
    for (HttpHeader header : request.getHeaders()) {
      String name = header.lowercaseName();
      if (name.equals("connection")) {
        listed = HopByHop.addListed(listed, header.value());
      } else if (name.equals("te")) {
        acceptsTrailers |= header.value().contains("trailers");
      } else if (isForwarded(name, true)) {
        addValidated(headers, header.name(), header.value());
      }
    }
    listed.forEach(headers::remove);
    if (acceptsTrailers) {
      headers.add(HttpHeaderNames.TE, HttpHeaderValues.TRAILERS);
    }
    return headers;
  }

  /**
   * Returns whether a field is passed to the service.
   *
   * @param verified whether the ingress has removed the unverified forwarding fields, as it does
   *     for headers but not for trailers
   */
  private boolean isForwarded(String lowercaseName, boolean verified) {
    // CGI and WSGI servers do not distinguish an underscore from a hyphen.
    String name = lowercaseName.replace('_', '-');
    if (HopByHop.contains(name)
        || lowercaseName.equals(apiKeyHeader)
        || name.startsWith("mesh-")
        || name.startsWith("x-mesh-")) {
      return false;
    }
    return switch (name) {
      case "host", "expect", "x-request-id", "traceparent", "tracestate", "grpc-timeout" -> false;
      case "content-length", "content-type" -> false;
      case "forwarded", "x-forwarded-for", "x-real-ip", "remote-address" -> false;
      // Some frameworks let these headers replace the path, or the proxy of outgoing requests.
      case "x-original-url", "x-rewrite-url", "proxy" -> false;
      // A trusted proxy overwrites only the standard spelling, and passes the others through.
      default -> !name.startsWith("x-forwarded-") || (verified && name.equals(lowercaseName));
    };
  }

  private void addForwarding(HttpHeaders headers, AttachedRequest request) {
    String host = host(request.http().getUri());
    if (backend.url().host().isPresent()) {
      headers.add(HttpHeaderNames.HOST, backend.url().host().get());
    } else if (route.preserveHost()) {
      addValidated(headers, HttpHeaderNames.HOST, host);
    }
    InetAddress client = request.clientAddress().orElse(null);
    if (client != null) {
      headers.add(FORWARDED_FOR, NetUtil.toAddressString(client));
    }
    if (!headers.contains(FORWARDED_HOST)) {
      addValidated(headers, FORWARDED_HOST, host);
    }
    if (!headers.contains(FORWARDED_PROTO)) {
      headers.add(FORWARDED_PROTO, scheme);
    }
    String prefix = route.match().path();
    if (!prefix.isEmpty() && backend.url().prefix().filter(String::isEmpty).isPresent()) {
      headers.set(FORWARDED_PREFIX, headers.get(FORWARDED_PREFIX, "") + prefix);
    }
  }

  private static String host(Uri uri) {
    String address = uri.getHost().address();
    String name = address.indexOf(':') < 0 ? address : '[' + address + ']';
    int port = uri.asScala().authority().port();
    return port == 0 ? name : name + ':' + port;
  }
}
