package io.actormesh.runtime.ingress.proxy;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.external.http.UpstreamSettings;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Maps the URLs of an instance in its response headers to the URLs that the client can reach. */
final class PublicUrls {

  private static final AsciiString REFRESH = AsciiString.cached("refresh");
  private static final List<AsciiString> HEADERS =
      List.of(HttpHeaderNames.LOCATION, HttpHeaderNames.CONTENT_LOCATION, REFRESH);

  /** A URL or an absolute path, optionally after the delay of a {@code Refresh} header. */
  private static final Pattern REFERENCE =
      Pattern.compile(
          "(?is)(?<lead>\\d+\\s*;\\s*url=)?(?:(?:(?<scheme>https?):)?//(?<authority>[^/?#]*))?(?<path>(?:/[^?#]*)?)(?<rest>(?:[?#].*)?)");

  private PublicUrls() {}

  static void rewrite(UpstreamResponse response, UpstreamRequest request) {
    for (AsciiString name : HEADERS) {
      String value = response.headers().get(name);
      if (value != null) {
        response.headers().set(name, map(value, request, requireNonNull(response.server())));
      }
    }
  }

  /**
   * Returns the public form of a URL. A URL that is already public, or only a path, may refer to
   * another route, so it gets the prefix only if it refers to the requested resource.
   */
  static String map(String value, UpstreamRequest request, UpstreamSettings server) {
    Matcher url = REFERENCE.matcher(value);
    if (!url.matches()) {
      return value;
    }
    String publicHost = forwarded(request, ProxyRequestHeaders.FORWARDED_HOST);
    String prefix = forwarded(request, ProxyRequestHeaders.FORWARDED_PREFIX);
    String authority = url.group("authority");
    String path = url.group("path");
    boolean requested =
        !path.isEmpty() && withSlash(path).equals(withSlash(request.target().split("\\?", 2)[0]));
    boolean isPublic = authority == null || authority.equalsIgnoreCase(publicHost);
    if (isPublic ? !requested || prefix.isEmpty() : !isInstance(url, publicHost, server)) {
      return value;
    }
    // A service that honors X-Forwarded-Prefix has added the prefix itself.
    boolean prefixed = !requested && ProxyPaths.hasPrefix(path, prefix);
    return requireNonNullElse(url.group("lead"), "")
        + (authority == null
            ? ""
            : forwarded(request, ProxyRequestHeaders.FORWARDED_PROTO) + "://" + publicHost)
        + (prefixed ? "" : prefix)
        + path
        + url.group("rest");
  }

  /**
   * Returns whether a URL has the instance's port, with its name, its address or the public host
   * name.
   */
  private static boolean isInstance(Matcher url, String publicHost, UpstreamSettings server) {
    String authority = url.group("authority");
    String host = withoutPort(authority);
    boolean secure =
        url.group("scheme") == null
            ? server.tls() != null
            : url.group("scheme").equalsIgnoreCase("https");
    boolean samePort =
        host.equals(authority)
            ? server.port() == (secure ? 443 : 80)
            : authority.endsWith(":" + server.port());
    return samePort
        && Stream.of(server.serverName(), withoutPort(server.address()), withoutPort(publicHost))
            .anyMatch(host::equalsIgnoreCase);
  }

  private static String withoutPort(String authority) {
    return authority.replaceFirst(":\\d+$", "");
  }

  private static String withSlash(String path) {
    return path.endsWith("/") ? path : path + '/';
  }

  /** Returns the value that the first proxy has recorded in a forwarding header. */
  private static String forwarded(UpstreamRequest request, AsciiString name) {
    return request.headers().get(name, "").split(",", 2)[0].strip();
  }
}
