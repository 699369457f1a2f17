package io.actormesh.runtime.auth;

import com.nimbusds.jose.JWSHeader;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The purpose that a token declares (RFC 8725, sections 3.11 and 3.12). An issuer signs all types
 * with the same key, and often for the same audience. Many access tokens declare nothing, so only
 * known declarations count.
 */
enum TokenType {
  /** An access token, or a token without a known declaration. */
  ACCESS,
  /** An OpenID Connect ID token. */
  ID,
  /** A refresh, logout or security event token, or another message of the OAuth protocols. */
  OTHER;

  /** The parts in which spellings differ, as in {@code refresh_token} and {@code logout+jwt}. */
  private static final Pattern AFFIXES =
      Pattern.compile("^application/|[-_]?token(\\+jwt)?$|\\+jwt$");

  private static final Pattern EVENT_TYPE = Pattern.compile("(?i)[a-z][a-z0-9+.-]*://|urn:");

  /** Returns the most restricted type that the header or a claim declares. */
  static TokenType of(JWSHeader header, Map<String, Object> claims) {
    // Applications also use these two claims for their own data, so only exact forms count.
    if (isSecurityEvent(claims.get("events")) || normalize(claims.get("type")).equals("refresh")) {
      return OTHER;
    }
    // The header marks a DPoP proof, whereas Keycloak's claim marks a bound access token.
    if (normalize(header.getType()).equals("dpop")) {
      return OTHER;
    }
    return Stream.concat(
            Stream.of(header.getType(), "id_token".equals(claims.get("type")) ? "id" : ""),
            Stream.of("typ", "token_use", "token_type", "tokenName").map(claims::get))
        .map(TokenType::named)
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** Returns whether a claim maps a URL or a URN to an object (RFC 8417, section 2.2). */
  private static boolean isSecurityEvent(@Nullable Object claim) {
    return claim instanceof Map<?, ?> events
        && events.entrySet().stream()
            .filter(event -> event.getValue() instanceof Map<?, ?>)
            .anyMatch(event -> EVENT_TYPE.matcher(String.valueOf(event.getKey())).lookingAt());
  }

  private static TokenType named(@Nullable Object declaration) {
    return switch (normalize(declaration)) {
      case "id" -> ID;
      case "refresh", "rt", "offline", "logout", "secevent" -> OTHER;
      case "token-introspection", "oauth-authz-req", "client-authentication" -> OTHER;
      default -> ACCESS;
    };
  }

  private static String normalize(@Nullable Object declaration) {
    return declaration == null
        ? ""
        : AFFIXES.matcher(declaration.toString().toLowerCase(Locale.ROOT)).replaceAll("");
  }
}
