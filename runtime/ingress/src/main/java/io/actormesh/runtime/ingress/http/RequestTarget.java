package io.actormesh.runtime.ingress.http;

import java.nio.charset.StandardCharsets;
import org.apache.pekko.http.scaladsl.model.HttpHeader;
import org.apache.pekko.http.scaladsl.model.HttpRequest$;
import org.apache.pekko.http.scaladsl.model.Uri;
import org.apache.pekko.http.scaladsl.model.Uri$;
import org.apache.pekko.http.scaladsl.model.Uri$Path$Segment;
import org.apache.pekko.http.scaladsl.model.Uri$Path$Slash;
import org.apache.pekko.http.scaladsl.model.Uri$Path$SlashOrEmpty;
import org.apache.pekko.http.scaladsl.model.headers.Host;
import org.jspecify.annotations.Nullable;
import org.parboiled2.ParserInput$;
import scala.Option;
import scala.collection.immutable.Seq;

/**
 * Parses request targets. Most targets contain only simple characters and take a fast path in this
 * class. All other targets go to Pekko's parser, which is several times slower.
 */
final class RequestTarget {

  private static final Uri.Path EMPTY_PATH =
      org.apache.pekko.http.scaladsl.model.Uri$Path$Empty$.MODULE$;
  private static final String HEX = "0123456789abcdefABCDEF";

  /**
   * The relaxed parsing mode, which is needed because browsers and axios do not percent-encode
   * brackets, braces and vertical bars in queries.
   */
  private static final Uri.ParsingMode RELAXED =
      org.apache.pekko.http.scaladsl.model.Uri$ParsingMode$Relaxed$.MODULE$;

  private RequestTarget() {}

  /**
   * Returns the effective request URI.
   *
   * @param host the request's {@code Host} header
   * @throws org.apache.pekko.http.scaladsl.model.IllegalUriException if the target is not a valid
   *     URI
   */
  static Uri parse(String target, Host host, Seq<HttpHeader> hostHeader, boolean secure) {
    int query = target.indexOf('?');
    Uri.Path path = path(target, query < 0 ? target.length() : query);
    if (path != null && (query < 0 || isPlainQuery(target, query + 1))) {
      return newUri(
          secure ? "https" : "http",
          new Uri.Authority(host.host(), host.port(), ""),
          path,
          query < 0 ? Option.empty() : Option.apply(target.substring(query + 1)));
    }
    return HttpRequest$.MODULE$.effectiveUri(
        Uri$.MODULE$.parseHttpRequestTarget(
            ParserInput$.MODULE$.apply(target), StandardCharsets.UTF_8, RELAXED),
        hostHeader,
        secure,
        host);
  }

  /** Returns the path of a parsed target as Pekko renders it, with normalized percent-encoding. */
  static String pathString(String target, Uri uri) {
    int query = target.indexOf('?');
    int end = query < 0 ? target.length() : query;
    return isPlainPath(target, end) ? target.substring(0, end) : uri.path().toString();
  }

  /**
   * Creates a URI from validated parts. Pekko's public factories run its parser on the query again,
   * so this method uses the package-private factory to which they delegate.
   */
  private static Uri newUri(
      String scheme, Uri.Authority authority, Uri.Path path, Option<String> query) {
    return Uri$.MODULE$.createUnsafe(scheme, authority, path, query, Option.empty());
  }

  /**
   * Returns whether the path is absolute, and consists of slashes and unreserved characters. No
   * segment may start with a dot, because the segments {@code .} and {@code ..} require
   * normalization.
   */
  private static boolean isPlainPath(String target, int end) {
    if (end == 0 || target.charAt(0) != '/') {
      return false;
    }
    for (int i = 1; i < end; i++) {
      char c = target.charAt(i);
      if (c == '.' ? target.charAt(i - 1) == '/' : c != '/' && !isPlain(c)) {
        return false;
      }
    }
    return true;
  }

  /** Parses a path, or returns null if {@link #isPlainPath} does not accept it. */
  private static Uri.@Nullable Path path(String target, int end) {
    if (!isPlainPath(target, end)) {
      return null;
    }
    Uri.Path path = EMPTY_PATH;
    int segmentEnd = end;
    for (int i = end - 1; i >= 0; i--) {
      if (target.charAt(i) == '/') {
        if (i + 1 < segmentEnd) {
          path =
              new Uri$Path$Segment(
                  target.substring(i + 1, segmentEnd), (Uri$Path$SlashOrEmpty) path);
        }
        path = new Uri$Path$Slash(path);
        segmentEnd = i;
      }
    }
    return path;
  }

  private static boolean isPlainQuery(String target, int from) {
    for (int i = from; i < target.length(); i++) {
      char c = target.charAt(i);
      if (c == '%') {
        if (i + 2 >= target.length()
            || HEX.indexOf(target.charAt(i + 1)) < 0
            || HEX.indexOf(target.charAt(i + 2)) < 0) {
          return false;
        }
        i += 2;
      } else if (!isPlain(c) && c != '=' && c != '&' && c != '+' && c != '.') {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the character is unreserved and not a dot. */
  private static boolean isPlain(char c) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || (c >= '0' && c <= '9')
        || c == '-'
        || c == '_'
        || c == '~';
  }
}
