package io.actormesh.runtime.config;

import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.secrets.CredentialFileException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.crypto.SecretKey;
import org.jetbrains.annotations.ApiStatus;

/**
 * The security settings of the ingress: authentication, access rules, CORS and limits.
 *
 * @param auth the authentication settings
 * @param access the authorization rules
 * @param cors the settings for cross-origin requests
 * @param trustedProxies the networks, such as {@code 10.0.0.0/8}, of proxies that are trusted to
 *     report the client's address
 * @param forwardedHeader the header in which those proxies report it
 * @param limits the limits on requests, responses and connections
 * @param secured whether the node is {@linkplain NodeSettings#secured secured}, so that no client
 *     counts as local
 * @hidden
 */
@ApiStatus.Internal
public record IngressSecurity(
    Auth auth,
    Access access,
    Cors cors,
    List<String> trustedProxies,
    ForwardedHeader forwardedHeader,
    Limits limits,
    boolean secured) {

  /** The settings without authentication or access rules, under which every client is allowed. */
  public static final IngressSecurity OFF =
      new IngressSecurity(
          new Auth(
              Anonymous.EVERYBODY,
              false,
              Optional.empty(),
              new ApiKeys("X-API-Key", Map.of(), Optional.empty(), Duration.ofSeconds(5)),
              Optional.empty(),
              new BrowserTokens(Optional.empty(), Optional.empty(), false),
              false),
          new Access(true, List.of()),
          new Cors(List.of(), List.of(), List.of(), List.of(), false, Duration.ZERO),
          List.of(),
          ForwardedHeader.X_FORWARDED_FOR,
          new Limits(64 * 1024, 64, 8 * 1024, 64 << 20, 1000, 1_000_000),
          false);

  public IngressSecurity {
    trustedProxies = List.copyOf(trustedProxies);
  }

  /** Returns whether any authentication or access control is configured. */
  public boolean hasAccessControl() {
    return auth.configured()
        || auth.anonymous() != Anonymous.EVERYBODY
        || !access.allowed()
        || !access.rules().isEmpty();
  }

  /**
   * The values of {@code ingress.forwarded-header}.
   *
   * @hidden
   */
  public enum ForwardedHeader {
    /** {@code X-Forwarded-For}, together with the other {@code X-Forwarded-*} headers. */
    X_FORWARDED_FOR,
    /** {@code Forwarded} (RFC 7239). */
    FORWARDED
  }

  /**
   * The clients that may call a route without credentials if no access rule decides.
   *
   * @hidden
   */
  public enum Anonymous {
    NOBODY,
    /** The clients on a loopback address whose requests no proxy has forwarded. */
    LOCAL_CLIENTS,
    EVERYBODY
  }

  /**
   * The authentication settings.
   *
   * @param anonymous the clients that need neither credentials nor an access rule
   * @param reachable whether the node is secured, or {@code ingress.bind-host} is explicitly set to
   *     an address that is not loopback
   * @param unsetCredential a setting such as {@code jwt.secret = ${?JWT_SECRET}} that would have
   *     configured the only authentication method if its variable were set
   * @param apiKeys the API key settings
   * @param jwt the JWT settings, or empty if JWTs are not accepted
   * @param browser where a browser may send a token or an API key when it opens a stream
   * @param application whether the application has its own authenticator
   * @hidden
   */
  public record Auth(
      Anonymous anonymous,
      boolean reachable,
      Optional<String> unsetCredential,
      ApiKeys apiKeys,
      Optional<Jwt> jwt,
      BrowserTokens browser,
      boolean application) {
    /**
     * The key with which the node's builder reports an authenticator to the readers of the
     * settings.
     */
    public static final String APPLICATION_MARKER = "actormesh-internal.authenticator";

    /** The key with which the node's builder reports the value of {@link #unsetCredential}. */
    public static final String UNSET_MARKER = "actormesh-internal.unset-credential";

    /**
     * Returns whether an ingress on this address must not serve routes without authentication or a
     * public rule. An unset credential shows that even a lone container is not meant to be open.
     */
    public boolean needsProtection(String bindHost) {
      return reachable || (unsetCredential.isPresent() && !HostNames.isLoopback(bindHost));
    }

    /** Returns whether every client must authenticate, unless an access rule allows it. */
    public boolean required() {
      return anonymous == Anonymous.NOBODY;
    }

    /** Returns whether at least one authentication method is configured. */
    public boolean configured() {
      return apiKeys.configured() || jwt.isPresent() || application;
    }
  }

  /**
   * The places from which the ingress reads the credentials of browser {@code EventSource} and
   * {@code WebSocket} requests, which cannot set headers.
   *
   * @param cookie the name of the cookie that carries the credentials
   * @param queryParameter the name of the query parameter that carries the credentials
   * @param subprotocol whether a token is accepted as the WebSocket subprotocol {@code
   *     bearer.<token>}
   * @hidden
   */
  public record BrowserTokens(
      Optional<String> cookie, Optional<String> queryParameter, boolean subprotocol) {}

  /**
   * The settings for API key authentication.
   *
   * @param header the name of the request header that carries the key
   * @param keys the API keys, by caller identity
   * @param file a file with additional keys, one per line
   * @param reload how often the file is checked for changes
   * @hidden
   */
  public record ApiKeys(
      String header, Map<String, ApiKey> keys, Optional<Path> file, Duration reload) {

    public ApiKeys {
      keys = Map.copyOf(keys);
    }

    /** Returns whether any API keys or a key file are configured. */
    public boolean configured() {
      return !keys.isEmpty() || file.isPresent();
    }
  }

  /**
   * An API key, stored as its hash.
   *
   * @param sha256 the SHA-256 hash of the key's UTF-8 bytes, as 64 lowercase hexadecimal digits
   * @param roles the roles granted to callers that present the key
   * @hidden
   */
  public record ApiKey(String sha256, Set<String> roles) {

    public ApiKey {
      roles = Set.copyOf(roles);
    }

    /** Returns whether a lowercase hash is that of no text, or of a line feed alone. */
    public static boolean isOfEmptyKey(String sha256) {
      return sha256.equals("e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855")
          || sha256.equals("01ba4719c80b6fe911b091a7c05124b64eeece964e09c058ef8f9805daca546b");
    }
  }

  /**
   * The settings for JWT authentication.
   *
   * @param issuers the accepted issuers, of which there is at least one
   * @param audiences the accepted values of the {@code aud} claim
   * @param algorithms the accepted signature algorithms
   * @param identityClaim the claim that identifies the caller
   * @param rolesClaim the claim that lists the caller's roles; may be a path such as {@code a.b}
   * @param clockSkew the maximum tolerated difference between the issuer's clock and this node's
   * @param maxToken the maximum token length, in characters
   * @param refresh how often the key set is refreshed
   * @param cooldown the interval within which unknown key IDs trigger at most two refreshes
   * @param timeout the timeout for fetching the key set
   * @param authorities a PEM file with the CA certificates to trust when fetching keys, or empty to
   *     use the JVM's trust store
   * @param allowMissingAudience whether a token without an {@code aud} claim is accepted
   * @param scheme the word that precedes the token in the {@code Authorization} header
   * @param secret the shared key, which replaces the key set and makes the issuer and the audiences
   *     optional
   * @param secretFile a file with shared keys, which replaces {@code secret}
   * @param requiredClaims the accepted values of further claims, by the claim's name or path
   * @param allowIdTokens whether a token that declares itself an ID token is accepted
   * @param allowBoundTokens whether a token that is bound to a key is accepted without a proof
   * @param loginClientId the OAuth client with which the documentation page logs users in
   * @hidden
   */
  public record Jwt(
      List<JwtIssuer> issuers,
      List<String> audiences,
      Set<String> algorithms,
      String identityClaim,
      String rolesClaim,
      Duration clockSkew,
      int maxToken,
      Duration refresh,
      Duration cooldown,
      Duration timeout,
      Optional<Path> authorities,
      boolean allowMissingAudience,
      String scheme,
      Optional<SecretKey> secret,
      Optional<Path> secretFile,
      Map<String, List<String>> requiredClaims,
      boolean allowIdTokens,
      boolean allowBoundTokens,
      Optional<String> loginClientId) {

    /** The limit on the secrets in a file, because a forged token is checked against each. */
    public static final int MAX_SECRETS = 10;

    public Jwt {
      requiredClaims = Map.copyOf(requiredClaims);
      issuers = List.copyOf(issuers);
      audiences = List.copyOf(audiences);
      algorithms = Set.copyOf(algorithms);
    }

    /** Returns whether tokens are signed with a shared secret instead of the issuer's key. */
    public boolean hasSecret() {
      return secret.isPresent() || secretFile.isPresent();
    }

    /** Returns the discovery document of the first issuer, at which the documentation logs in. */
    public Optional<URI> discovery() {
      return issuers.get(0).discovery();
    }

    /** Parses a line of the secret file. */
    public SecretKey secretOf(CredentialFile file, CredentialFile.Line line)
        throws CredentialFileException {
      return JwtKeys.secret(file, line, algorithms);
    }
  }

  /**
   * The authorization rules of the ingress.
   *
   * @param allowed whether a call that matches no rule is allowed
   * @param rules the rules in evaluation order; the first match applies
   * @hidden
   */
  public record Access(boolean allowed, List<Rule> rules) {

    public Access {
      rules = List.copyOf(rules);
    }

    /** Returns whether a rule opens a route to clients without credentials. */
    public boolean hasPublicRule() {
      return rules.stream()
          .filter(rule -> rule.allow() && !rule.routes().isEmpty())
          .flatMap(rule -> rule.callers().stream())
          .anyMatch(caller -> caller.equals("anyone") || caller.equals("anonymous"));
    }
  }

  /**
   * A rule that allows or denies access to routes.
   *
   * @param path the configuration path of the rule, for error messages
   * @param allow true if matching calls are allowed, false if they are denied
   * @param callers the callers that the rule matches, such as {@code role:admin}
   * @param routes the routes that the rule matches, such as {@code GET /orders/*} or {@code
   *     orders/*}
   * @hidden
   */
  public record Rule(String path, boolean allow, List<String> callers, List<String> routes) {

    public Rule {
      callers = List.copyOf(callers);
      routes = List.copyOf(routes);
    }
  }

  /**
   * The settings for cross-origin resource sharing (CORS).
   *
   * @param origins the allowed origins; an empty list disables CORS
   * @param methods the allowed HTTP methods
   * @param headers the allowed request headers
   * @param exposedHeaders the response headers that scripts may read
   * @param credentials whether browsers may send credentials, such as cookies
   * @param maxAge how long browsers may cache a preflight response
   * @hidden
   */
  public record Cors(
      List<String> origins,
      List<String> methods,
      List<String> headers,
      List<String> exposedHeaders,
      boolean credentials,
      Duration maxAge) {

    public Cors {
      origins = List.copyOf(origins);
      methods = List.copyOf(methods);
      headers = List.copyOf(headers);
      exposedHeaders = List.copyOf(exposedHeaders);
    }
  }

  /**
   * The limits on request headers, response bodies and connections.
   *
   * @param headerBytes the maximum total size of all header names and values, in bytes
   * @param headers the maximum number of request headers
   * @param uri the maximum length of the request target, in bytes
   * @param response the maximum size of a response body, in bytes
   * @param controlFrames the maximum burst of control frames on an HTTP/2 connection
   * @param newConnections the maximum number of new connections per client address
   * @hidden
   */
  public record Limits(
      int headerBytes, int headers, int uri, int response, int controlFrames, int newConnections) {}
}
