package io.actormesh.runtime.auth;

/**
 * The reason why a request failed authentication or authorization. {@link #label} returns the
 * metric label.
 */
public enum CredentialRejection {
  /** The route requires credentials, but the request has none. */
  MISSING("missing", "The route requires authentication, but the request has no credentials."),
  /** The only credential is a cookie in a cross-site request. */
  CROSS_SITE(
      "cross-site",
      "The cookie is ignored in cross-origin requests unless the origin is listed in"
          + " ingress.cors.origins and ingress.cors.credentials is on."),
  /** The credentials cannot be parsed. */
  MALFORMED("malformed", "The credentials are malformed."),
  /** The request has more than one set of credentials, so the caller is ambiguous. */
  AMBIGUOUS("ambiguous", "The request has more than one set of credentials."),
  /** The API key matches none of the configured keys. */
  UNKNOWN_KEY("unknown-key", "Unknown API key."),
  /** The token exceeds the configured maximum length. */
  TOO_LONG("too-long", "The token is too long. Send fewer claims, or raise auth.jwt.max-token."),
  /** The token is unsigned, or its signature algorithm is not allowed. */
  ALGORITHM("algorithm", "The token is not signed with an allowed algorithm."),
  /** The token's signing key is not in the issuer's key set. */
  UNKNOWN_SIGNER("unknown-signer", "The token is signed with an unknown key."),
  /** The token's signature failed verification. */
  SIGNATURE("signature", "The token's signature is invalid."),
  /** The time in the token's {@code exp} claim has passed. */
  EXPIRED("expired", "The token has expired."),
  /** The time in the token's {@code nbf} claim is in the future. */
  NOT_YET_VALID("not-yet-valid", "The token is not valid yet."),
  /** The token has no {@code exp} claim. */
  NO_EXPIRY("no-expiry", "The token has no expiration time (exp claim)."),
  /** The token's {@code iss} claim does not match the configured issuer. */
  ISSUER("issuer", "The token has an invalid issuer (iss claim)."),
  /** The token's {@code aud} claim contains none of the configured audiences. */
  AUDIENCE(
      "audience",
      "The token has an invalid audience (aud claim). Request a token that is issued for this API."),
  /** The token declares a type that does not grant access, such as an ID token. */
  TOKEN_TYPE("token-type", "The token is not an access token. Send the issuer's access token."),
  /** The token is bound to a key, whose possession the ingress does not verify. */
  BOUND("bound", "The token is bound to a key (cnf claim). Send a bearer token."),
  /** The token does not match the configured {@code required-claims}. */
  CLAIM("claim", "The token lacks a required claim value."),
  /** The token's identity claim is missing, is invalid or belongs to an API key. */
  IDENTITY("identity", "The token's identity claim is missing or invalid."),
  /** The token only refers to its roles or scopes, or lists them in an unknown form. */
  UNKNOWN_ROLES(
      "unknown-roles",
      "The token does not list the caller's roles or scopes by name. The user may have too many groups, or a name may contain a control character."),
  /** The token's key is unknown, and the key set could not be refreshed in time. */
  KEYS_UNAVAILABLE("keys-unavailable", "The issuer's signing keys (JWKS) are unavailable."),
  /** The application's authenticator has rejected the credentials. */
  APPLICATION("application", "The credentials are invalid."),
  /** The application's authenticator has failed or timed out. */
  AUTHENTICATOR_FAILED("authenticator-failed", "The credentials could not be verified."),
  /** The access rules deny the caller access to the route. */
  FORBIDDEN("forbidden", "The caller is not authorized to call this route.");

  private final String label;
  private final String message;

  CredentialRejection(String label, String message) {
    this.label = label;
    this.message = message;
  }

  /** Returns the value of the metric label. */
  public String label() {
    return label;
  }

  /** Returns the error message for the client. */
  public String message() {
    return message;
  }
}
