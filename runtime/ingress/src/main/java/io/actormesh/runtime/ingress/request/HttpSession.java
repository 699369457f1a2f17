package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.client.Session;
import io.actormesh.runtime.policy.SessionPolicy;
import java.util.Locale;
import java.util.random.RandomGenerator;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.jspecify.annotations.Nullable;

/**
 * The sticky session of an HTTP client, represented by a cookie or header that pins the client to
 * an instance.
 */
public final class HttpSession {

  private final SessionPolicy policy;
  private final @Nullable String requestToken;
  private final boolean secure;
  private final Session session;

  private HttpSession(
      SessionPolicy policy, @Nullable String requestToken, boolean secure, RandomGenerator random) {
    this.policy = policy;
    this.requestToken = requestToken;
    this.secure = secure;
    this.session = Session.of(requestToken, random);
  }

  /** Returns the session of a request, or null if sessions are disabled for the service. */
  public static @Nullable HttpSession of(
      HttpRequest request, SessionPolicy policy, RandomGenerator random) {
    if (!policy.enabled()) {
      return null;
    }
    boolean secure = request.getUri().getScheme().equals("https");
    return new HttpSession(policy, findToken(request, policy), secure, random);
  }

  Session session() {
    return session;
  }

  /** Adds the session token to the response if it differs from the token that the client sent. */
  void addTokenToResponse(RequestExchange exchange) {
    String token = session.token();
    if (session.begun() && !token.equals(requestToken)) {
      if (!policy.header().isEmpty()) {
        exchange.addResponseHeader(RawHeader.create(policy.header(), token));
      }
      if (!policy.cookie().isEmpty()) {
        String cookie = policy.cookie() + "=" + token + "; Path=/; HttpOnly; SameSite=Lax";
        exchange.addResponseHeader(
            RawHeader.create("Set-Cookie", secure ? cookie + "; Secure" : cookie));
      }
    }
  }

  /**
   * Returns the session token from the configured header or, failing that, from the cookie. Returns
   * null if the request has no token.
   */
  private static @Nullable String findToken(HttpRequest request, SessionPolicy policy) {
    String headerName = policy.header().toLowerCase(Locale.ROOT);
    String found = null;
    for (HttpHeader header : request.getHeaders()) {
      if (header.is(headerName)) {
        return header.value();
      }
      if (header.is("cookie") && !policy.cookie().isEmpty() && found == null) {
        found = cookie(header.value(), policy.cookie() + "=");
      }
    }
    return found;
  }

  private static @Nullable String cookie(String cookies, String prefix) {
    for (String cookie : cookies.split(";", -1)) {
      if (cookie.strip().startsWith(prefix)) {
        return cookie.strip().substring(prefix.length());
      }
    }
    return null;
  }
}
