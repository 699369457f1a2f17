package io.actormesh.runtime.admin;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/**
 * The request header that names the author of a change in the policy history. If the request has a
 * named token, the token's name overrides this header.
 */
final class AuthorHeader {

  static final String NAME = "X-Author";

  /** The encoding of RFC 8187, for browsers and the JDK's client, which reject UTF-8 in headers. */
  private static final Pattern ENCODED = Pattern.compile("(?i)UTF-8''((?:%\\p{XDigit}{2}|[^%])*+)");

  private AuthorHeader() {}

  /** Returns the decoded name without control characters, or an empty string if there is none. */
  static String read(HttpRequest request) {
    String value = request.getHeader(NAME).map(HttpHeader::value).orElse("");
    Matcher encoded = ENCODED.matcher(value);
    String name =
        encoded.matches()
            ? URLDecoder.decode(encoded.group(1).replace("+", "%2B"), StandardCharsets.UTF_8)
            : value;
    return name.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", "?");
  }
}
