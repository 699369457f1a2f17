package io.actormesh.runtime.auth;

import static java.util.stream.Collectors.joining;

import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.actormesh.runtime.call.Identity;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.IngressSecurity.Jwt;
import io.actormesh.runtime.config.JwtIssuer;
import io.actormesh.runtime.time.LogThrottle;
import java.nio.ByteBuffer;
import java.text.ParseException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.BitSet;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies JSON Web Tokens (RFC 7519) according to RFC 8725: only the configured algorithms are
 * allowed, and the type, the expiration time, the issuer and the audience are checked. The
 * signature is verified before the claims, so that a forged token reveals nothing about the
 * expected claims, except for the issuer, which is public.
 */
final class JwtVerifier {

  private static final Logger LOG = LoggerFactory.getLogger(JwtVerifier.class);
  private static final int MAX_LOGGED_LENGTH = 256;

  private static final BitSet BASE64_PARTS =
      IntStream.range(0, 128)
          .filter(c -> Character.isLetterOrDigit(c) || "_.=+/-".indexOf(c) >= 0)
          .collect(BitSet::new, BitSet::set, BitSet::or);

  /** The largest time in a claim. Nimbus converts it to milliseconds without checking the range. */
  private static final double MAX_SECONDS = 1e15;

  private static final String DEFAULT_ROLES_CLAIM = "roles";
  private static final String AUDIENCE_ADVICE =
      ". If the token's audience names this API, add it to that setting. Otherwise, if the client may call this API, configure the issuer to add the expected audience to its"
          + " access tokens, in Keycloak with an audience mapper. Do not accept an audience that"
          + " other APIs share, such as Keycloak's 'account', because that admits their tokens";

  private final Ticker ticker;
  private final LogThrottle issuerLog;
  private final LogThrottle audienceLog;
  private final LogThrottle claimLog;
  private final LogThrottle rolesLog;
  private final LogThrottle unknownRolesLog;
  private final LogThrottle typeLog;
  private final Jwt settings;
  private final List<SigningKeys> issuers;
  private final InstantSource clock;
  private final TokenCache cache;

  /**
   * Whether a token has had the roles claim, after which its absence means that a user has no
   * roles.
   */
  private volatile boolean rolesSeen;

  JwtVerifier(
      Jwt settings,
      List<SigningKeys> issuers,
      long cacheBytes,
      InstantSource clock,
      Ticker ticker) {
    this.cache = new TokenCache(cacheBytes, clock);
    this.ticker = ticker;
    this.issuerLog = LogThrottle.oncePerMinute(ticker.nowNanos());
    this.audienceLog = LogThrottle.oncePerMinute(ticker.nowNanos());
    this.claimLog = LogThrottle.oncePerMinute(ticker.nowNanos());
    this.rolesLog = LogThrottle.oncePerMinute(ticker.nowNanos());
    this.unknownRolesLog = LogThrottle.oncePerMinute(ticker.nowNanos());
    this.typeLog = LogThrottle.oncePerMinute(ticker.nowNanos());
    this.settings = settings;
    this.issuers = List.copyOf(issuers);
    this.clock = clock;
  }

  /**
   * Authenticates a token. The calling thread only looks it up in the cache.
   *
   * @param executor parses and verifies a token that is not cached
   */
  AuthenticationResult check(String text, Executor executor) {
    if (text.length() > settings.maxToken()) {
      return AuthenticationResult.rejected(CredentialRejection.TOO_LONG);
    }
    ByteBuffer key = TokenCache.keyOf(text);
    AuthenticationResult cached = cache.find(key);
    if (cached != null) {
      return cached;
    }
    CompletableFuture<AuthenticationResult> verified =
        CompletableFuture.supplyAsync(
            () -> {
              // An earlier request may have had the same token while this one was queued.
              AuthenticationResult earlier = cache.find(key);
              return earlier == null ? checkUncached(text, executor) : earlier;
            },
            executor);
    AuthenticationResult immediate = verified.getNow(null);
    return immediate != null
        ? immediate
        : new AuthenticationResult.Pending(verified.thenCompose(AuthenticationResult::resolve));
  }

  /** Frees the cache entries that are no longer valid. */
  void trimCache() {
    cache.removeInvalid();
  }

  private AuthenticationResult checkUncached(String text, Executor executor) {
    if (!hasOnlyBase64Parts(text)) {
      return AuthenticationResult.rejected(CredentialRejection.MALFORMED);
    }
    SignedJWT token;
    try {
      token = SignedJWT.parse(text);
    } catch (ParseException | RuntimeException | StackOverflowError e) {
      return AuthenticationResult.rejected(
          isUnsigned(text) ? CredentialRejection.ALGORITHM : CredentialRejection.MALFORMED);
    }
    if (!settings.algorithms().contains(token.getHeader().getAlgorithm().getName())) {
      // Keycloak signs refresh tokens with HMAC. Naming the algorithm would suggest allowing it.
      return AuthenticationResult.rejected(
          declaresOtherType(token)
              ? CredentialRejection.TOKEN_TYPE
              : CredentialRejection.ALGORITHM);
    }
    if (issuers.size() == 1) {
      return check(token, issuers.get(0), executor);
    }
    String claimed;
    try {
      claimed = token.getJWTClaimsSet().getIssuer();
    } catch (ParseException | RuntimeException | StackOverflowError e) {
      return AuthenticationResult.rejected(CredentialRejection.MALFORMED);
    }
    // The unverified claim only selects the keys, so no key verifies another issuer's token.
    for (SigningKeys keys : issuers) {
      if (keys.issuer().accepts(claimed)) {
        return check(token, keys, executor);
      }
    }
    return AuthenticationResult.rejected(wrongIssuer(claimed));
  }

  /** Checks the characters of a token, because Nimbus would skip all others. */
  private static boolean hasOnlyBase64Parts(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (!BASE64_PARTS.get(text.charAt(i))) {
        return false;
      }
    }
    return true;
  }

  private CredentialRejection wrongIssuer(@Nullable String claimed) {
    String expected =
        issuers.stream().flatMap(keys -> keys.issuer().names().stream()).collect(joining("', '"));
    logMismatch(issuerLog, "iss", claimed, "issuer", expected);
    return CredentialRejection.ISSUER;
  }

  private AuthenticationResult check(SignedJWT token, SigningKeys keys, Executor executor) {
    Jwks keySet = keys.current();
    if (keySet != null && keySet.hasKeyFor(token.getHeader())) {
      return verify(token, keys, keySet);
    }
    if (settings.hasSecret() || (keySet != null && isForeignOrExpired(token, keys.issuer()))) {
      return AuthenticationResult.rejected(CredentialRejection.UNKNOWN_SIGNER);
    }
    return new AuthenticationResult.Pending(
        keys.refreshFor(token)
            .thenApplyAsync(conclusive -> checkAfterRefresh(token, keys, conclusive), executor));
  }

  private static boolean declaresOtherType(SignedJWT token) {
    try {
      return TokenType.of(token.getHeader(), token.getJWTClaimsSet().getClaims())
          == TokenType.OTHER;
    } catch (ParseException | RuntimeException | StackOverflowError malformed) {
      return false;
    }
  }

  /** Returns whether the unverified claims show that no new key could make the token valid. */
  private boolean isForeignOrExpired(SignedJWT token, JwtIssuer issuer) {
    try {
      JWTClaimsSet claims = token.getJWTClaimsSet();
      Date expiry = claims.getExpirationTime();
      return !issuer.accepts(claims.getIssuer())
          || expiry == null
          || clock.instant().minus(settings.clockSkew()).isAfter(expiry.toInstant());
    } catch (ParseException | RuntimeException | StackOverflowError malformed) {
      return true;
    }
  }

  private AuthenticationResult checkAfterRefresh(
      SignedJWT token, SigningKeys keys, boolean conclusive) {
    AuthenticationResult earlier = cache.find(TokenCache.keyOf(token.getParsedString()));
    if (earlier != null) {
      return earlier;
    }
    Jwks keySet = keys.current();
    if (keySet != null && keySet.hasKeyFor(token.getHeader())) {
      return verify(token, keys, keySet);
    }
    return AuthenticationResult.rejected(
        conclusive ? CredentialRejection.UNKNOWN_SIGNER : CredentialRejection.KEYS_UNAVAILABLE);
  }

  private AuthenticationResult verify(SignedJWT token, SigningKeys keys, Jwks keySet) {
    if (!keySet.verifies(token)) {
      return AuthenticationResult.rejected(CredentialRejection.SIGNATURE);
    }
    try {
      Map<String, Object> json = token.getPayload().toJSONObject();
      if (json == null || hasOverflowingTime(json)) {
        return AuthenticationResult.rejected(CredentialRejection.MALFORMED);
      }
      JWTClaimsSet claims = JWTClaimsSet.parse(json);
      CredentialRejection rejection = validateType(token.getHeader(), claims);
      AuthenticationResult result =
          rejection != null
              ? AuthenticationResult.rejected(rejection)
              : authenticate(keys.issuer(), claims);
      if (result instanceof AuthenticationResult.Identified accepted) {
        cache.add(token, accepted, keys, keySet);
      }
      return result;
    } catch (ParseException | RuntimeException | StackOverflowError e) {
      return AuthenticationResult.rejected(CredentialRejection.MALFORMED);
    }
  }

  private static boolean hasOverflowingTime(Map<String, Object> claims) {
    return Stream.of("exp", "nbf")
        .anyMatch(
            name ->
                claims.get(name) instanceof Number time
                    && Math.abs(time.doubleValue()) > MAX_SECONDS);
  }

  private AuthenticationResult authenticate(JwtIssuer issuer, JWTClaimsSet claims) {
    CredentialRejection rejection = validateClaims(issuer, claims);
    if (rejection != null) {
      return AuthenticationResult.rejected(rejection);
    }
    String identity = identity(issuer, claims);
    if (identity == null) {
      logUnusable(
          claimLog,
          "Rejected a token",
          "identity-claim",
          settings.identityClaim(),
          "a name",
          claims);
      return AuthenticationResult.rejected(CredentialRejection.IDENTITY);
    }
    Set<String> roles = names(claims, settings.rolesClaim());
    Set<String> scopes = names(claims, "scope");
    Set<String> scp = names(claims, "scp");
    // A deny rule or a handler would take unknown roles for none.
    if (roles == null || scopes == null || scp == null) {
      return AuthenticationResult.rejected(CredentialRejection.UNKNOWN_ROLES);
    }
    scopes.addAll(scp);
    logIfRolesNeverSeen(claims);
    return new AuthenticationResult.Identified(
        new AuthenticatedCaller(identity, roles, scopes),
        claims.getExpirationTime().toInstant().toEpochMilli() + settings.clockSkew().toMillis());
  }

  /** Returns the caller's identity, or null if it is invalid or belongs to another issuer. */
  private @Nullable String identity(JwtIssuer issuer, JWTClaimsSet claims) {
    if (!(Claims.find(claims.getClaims(), settings.identityClaim()) instanceof String subject)
        || !Identity.isValid(subject)) {
      return null;
    }
    if (!issuer.identityPrefix().isEmpty()) {
      String qualified = issuer.identityPrefix() + subject;
      return Identity.isValid(qualified) ? qualified : null;
    }
    for (int i = 1; i < issuers.size(); i++) {
      if (subject.startsWith(issuers.get(i).issuer().identityPrefix())) {
        return null;
      }
    }
    return subject;
  }

  /** Returns the roles or scopes in a claim, or null if they are unknown. */
  private @Nullable Set<String> names(JWTClaimsSet claims, String path) {
    Set<String> names = Claims.names(claims.getClaims(), path);
    if (names == null && unknownRolesLog.isDue(ticker.nowNanos())) {
      LOG.warn(
          "Rejected a token, because its claim '{}' is only referred to (_claim_names or hasgroups)"
              + " or is unusable (expected: a name, an array of names or an object, without control characters). Configure the"
              + " issuer to include the names, or check {}.roles-claim. For users with more than 200"
              + " groups in Entra ID, emit only the groups that are assigned to the application",
          path,
          SigningKeys.SECTION);
    }
    return names;
  }

  private void logIfRolesNeverSeen(JWTClaimsSet claims) {
    if (rolesSeen || settings.rolesClaim().equals(DEFAULT_ROLES_CLAIM)) {
      return;
    }
    if (Claims.find(claims.getClaims(), settings.rolesClaim()) != null) {
      rolesSeen = true;
    } else {
      logUnusable(
          rolesLog,
          "Found no roles in a token",
          "roles-claim",
          settings.rolesClaim(),
          "an array of names, a string or an object",
          claims);
    }
  }

  private @Nullable CredentialRejection validateType(JWSHeader header, JWTClaimsSet claims) {
    TokenType type = TokenType.of(header, claims.getClaims());
    if (type == TokenType.OTHER) {
      return CredentialRejection.TOKEN_TYPE;
    }
    if (type == TokenType.ID && !settings.allowIdTokens()) {
      logDisallowed("an ID token", "allow-id-tokens", "the issuer offers no JWT access tokens");
      return CredentialRejection.TOKEN_TYPE;
    }
    if (claims.getClaim("cnf") != null && !settings.allowBoundTokens()) {
      logDisallowed(
          "a token that is bound to a key (cnf claim)",
          "allow-bound-tokens",
          "a proxy verifies the DPoP proof or the client certificate");
      return CredentialRejection.BOUND;
    }
    return null;
  }

  private void logDisallowed(String token, String key, String condition) {
    if (typeLog.isDue(ticker.nowNanos())) {
      LOG.warn(
          "Rejected {}. Clients must send a bearer access token. Enable {}.{} only if {}",
          token,
          SigningKeys.SECTION,
          key,
          condition);
    }
  }

  private @Nullable CredentialRejection validateClaims(JwtIssuer issuer, JWTClaimsSet claims) {
    if (!issuer.accepts(claims.getIssuer())) {
      return wrongIssuer(claims.getIssuer());
    }
    List<String> audience = claims.getAudience();
    // A token that names its recipients is valid only for them (RFC 7519, section 4.1.3).
    if (claims.getClaim("aud") == null
        ? !settings.allowMissingAudience() && !settings.audiences().isEmpty()
        : audience.stream().noneMatch(settings.audiences()::contains)) {
      logMismatch(audienceLog, "aud", audience, "audience", settings.audiences());
      return CredentialRejection.AUDIENCE;
    }
    for (Map.Entry<String, List<String>> required : settings.requiredClaims().entrySet()) {
      Object actual = Claims.find(claims.getClaims(), required.getKey());
      if (!Claims.hasAnyOf(actual, required.getValue())) {
        logMismatch(
            claimLog,
            required.getKey(),
            actual,
            "required-claims." + required.getKey(),
            required.getValue());
        return CredentialRejection.CLAIM;
      }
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
      LOG.warn(
          "Rejected a token whose {} claim is '{}', because {}.{} is '{}'{}",
          claim,
          loggable(actual),
          SigningKeys.SECTION,
          key,
          expected,
          key.equals("audience") ? AUDIENCE_ADVICE : "");
    }
  }

  private void logUnusable(
      LogThrottle limiter,
      String effect,
      String key,
      String path,
      String expected,
      JWTClaimsSet claims) {
    if (limiter.isDue(ticker.nowNanos())) {
      LOG.warn(
          "{}, because its claim '{}' is missing or unusable (expected: {}). Check {}.{}. The token has the claims {}",
          effect,
          path,
          expected,
          SigningKeys.SECTION,
          key,
          loggable(new TreeSet<>(claims.getClaims().keySet())));
    }
  }

  static String loggable(@Nullable Object value) {
    String text = String.valueOf(value).replaceAll("\\p{Cntrl}", "?");
    return text.substring(0, Math.min(text.length(), MAX_LOGGED_LENGTH));
  }

  private static boolean isUnsigned(String text) {
    try {
      return com.nimbusds.jwt.PlainJWT.parse(text).getHeader() != null;
    } catch (ParseException | RuntimeException | StackOverflowError e) {
      return false;
    }
  }
}
