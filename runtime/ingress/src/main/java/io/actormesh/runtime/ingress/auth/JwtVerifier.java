package io.actormesh.runtime.ingress.auth;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.actormesh.runtime.call.Identity;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.IngressSecurity.Jwt;
import io.actormesh.runtime.time.LogThrottle;
import java.text.ParseException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies JSON Web Tokens (RFC 7519) according to RFC 8725: only the configured algorithms are
 * allowed, and the expiration time and the configured issuer and audience are checked. The
 * signature is verified before the claims, so that a forged token reveals nothing about the
 * expected claims.
 */
final class JwtVerifier {

  private static final Logger LOG = LoggerFactory.getLogger(JwtVerifier.class);
  private static final int MAX_LOGGED_LENGTH = 256;

  private final Ticker ticker;
  private final LogThrottle issuerLog;
  private final LogThrottle audienceLog;
  private final Jwt settings;
  private final SigningKeys keys;
  private final InstantSource clock;

  JwtVerifier(Jwt settings, SigningKeys keys, InstantSource clock, Ticker ticker) {
    this.ticker = ticker;
    this.issuerLog = LogThrottle.oncePerMinute(ticker.nowNanos());
    this.audienceLog = LogThrottle.oncePerMinute(ticker.nowNanos());
    this.settings = settings;
    this.keys = keys;
    this.clock = clock;
  }

  AuthenticationResult check(String text) {
    if (text.length() > settings.maxToken()) {
      return AuthenticationResult.rejected(CredentialRejection.TOO_LONG);
    }
    SignedJWT token;
    try {
      token = SignedJWT.parse(text);
    } catch (ParseException | RuntimeException | StackOverflowError e) {
      return AuthenticationResult.rejected(
          isUnsigned(text) ? CredentialRejection.ALGORITHM : CredentialRejection.MALFORMED);
    }
    if (!settings.algorithms().contains(token.getHeader().getAlgorithm().getName())) {
      return AuthenticationResult.rejected(CredentialRejection.ALGORITHM);
    }
    Jwks keySet = keys.current();
    if (keySet != null && keySet.hasKeyFor(token.getHeader())) {
      return verify(token, keySet);
    }
    return new AuthenticationResult.Pending(
        keys.reload().thenApply(reloaded -> checkAfterReload(token)));
  }

  private AuthenticationResult checkAfterReload(SignedJWT token) {
    Jwks keySet = keys.current();
    return keySet != null && keySet.hasKeyFor(token.getHeader())
        ? verify(token, keySet)
        : rejectUnknownKey(keySet);
  }

  private static AuthenticationResult rejectUnknownKey(@Nullable Jwks keySet) {
    return AuthenticationResult.rejected(
        keySet == null ? CredentialRejection.KEYS_UNAVAILABLE : CredentialRejection.UNKNOWN_SIGNER);
  }

  private AuthenticationResult verify(SignedJWT token, Jwks keySet) {
    if (!keySet.verifies(token)) {
      return AuthenticationResult.rejected(CredentialRejection.SIGNATURE);
    }
    try {
      return authenticate(token.getJWTClaimsSet());
    } catch (ParseException | RuntimeException | StackOverflowError e) {
      return AuthenticationResult.rejected(CredentialRejection.MALFORMED);
    }
  }

  private AuthenticationResult authenticate(JWTClaimsSet claims) {
    CredentialRejection rejection = validateClaims(claims);
    if (rejection != null) {
      return AuthenticationResult.rejected(rejection);
    }
    Object identity = findClaim(claims, settings.identityClaim());
    if (!(identity instanceof String name) || !Identity.isValid(name)) {
      return AuthenticationResult.rejected(CredentialRejection.IDENTITY);
    }
    Set<String> scopes = stringValues(claims.getClaim("scope"));
    scopes.addAll(stringValues(claims.getClaim("scp")));
    return new AuthenticationResult.Identified(
        new AuthenticatedCaller(
            name, stringValues(findClaim(claims, settings.rolesClaim())), scopes));
  }

  private @Nullable CredentialRejection validateClaims(JWTClaimsSet claims) {
    if (!settings.issuer().isEmpty() && !settings.issuer().equals(claims.getIssuer())) {
      logMismatch(issuerLog, "iss", claims.getIssuer(), "issuer", settings.issuer());
      return CredentialRejection.ISSUER;
    }
    List<String> audience = claims.getAudience();
    boolean anyAudience = settings.secret().isPresent() && settings.audiences().isEmpty();
    if (!anyAudience
        && (audience.isEmpty()
            ? !settings.allowMissingAudience()
            : audience.stream().noneMatch(settings.audiences()::contains))) {
      logMismatch(audienceLog, "aud", audience, "audience", settings.audiences());
      return CredentialRejection.AUDIENCE;
    }
    Date expiry = claims.getExpirationTime();
    if (expiry == null) {
      return CredentialRejection.NO_EXPIRY;
    }
    Instant now = clock.instant();
    if (!now.minus(settings.clockSkew()).isBefore(expiry.toInstant())) {
      return CredentialRejection.EXPIRED;
    }
    Date notBefore = claims.getNotBeforeTime();
    boolean early =
        notBefore != null && now.plus(settings.clockSkew()).isBefore(notBefore.toInstant());
    return early ? CredentialRejection.NOT_YET_VALID : null;
  }

  /**
   * Logs the actual and expected values of a mismatched claim. This helps the operator, because a
   * mismatch in a correctly signed token is usually caused by a misconfiguration.
   */
  private void logMismatch(
      LogThrottle limiter, String claim, @Nullable Object actual, String key, Object expected) {
    if (limiter.isDue(ticker.nowNanos())) {
      String text = String.valueOf(actual).replaceAll("\\p{Cntrl}", "?");
      LOG.warn(
          "Rejected a token whose {} claim is '{}', because {}.{} is '{}'",
          claim,
          text.substring(0, Math.min(text.length(), MAX_LOGGED_LENGTH)),
          SigningKeys.SECTION,
          key,
          expected);
    }
  }

  /**
   * Returns the claim with the given name or, failing that, the nested claim at the given
   * dot-separated path.
   */
  private static @Nullable Object findClaim(JWTClaimsSet claims, String path) {
    Object direct = claims.getClaim(path);
    if (direct != null || path.indexOf('.') < 0) {
      return direct;
    }
    Object found = claims.getClaims();
    for (String name : path.split("\\.", -1)) {
      found = found instanceof Map<?, ?> object ? object.get(name) : null;
    }
    return found;
  }

  /** Returns the values of a claim that is either a list or a space-separated string. */
  private static Set<String> stringValues(@Nullable Object claim) {
    Set<String> values = new TreeSet<>();
    if (claim instanceof String text) {
      values.addAll(Arrays.asList(text.strip().split("\\s+", -1)));
    } else if (claim instanceof Collection<?> list) {
      list.forEach(value -> values.add(String.valueOf(value)));
    }
    values.remove("");
    return values;
  }

  private static boolean isUnsigned(String text) {
    try {
      return com.nimbusds.jwt.PlainJWT.parse(text).getHeader() != null;
    } catch (ParseException | RuntimeException | StackOverflowError e) {
      return false;
    }
  }
}
