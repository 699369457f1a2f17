package io.actormesh.runtime.config;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * An accepted issuer of JSON Web Tokens.
 *
 * @param names the values of the {@code iss} claim that denote this issuer; empty if the claim is
 *     not checked, which only a shared secret allows
 * @param keys the location of the issuer's key set (JWKS) or of a discovery document that names it,
 *     as a {@code file:} or {@code https:} URI
 * @param discovery the issuer's OpenID discovery document, if the keys or the login need it
 * @param identityPrefix the text that precedes the identities of this issuer's users, because a
 *     subject is unique only within its issuer; empty for the first issuer
 * @hidden
 */
@ApiStatus.Internal
public record JwtIssuer(
    List<String> names, URI keys, Optional<URI> discovery, String identityPrefix) {

  public JwtIssuer {
    names = List.copyOf(names);
  }

  /** Returns the name in the issuer's discovery document, or an empty string if it has no name. */
  public String name() {
    return names.isEmpty() ? "" : names.get(0);
  }

  /** Returns whether a token with this {@code iss} claim may come from this issuer. */
  public boolean accepts(@Nullable String claim) {
    return names.isEmpty() || (claim != null && names.contains(claim));
  }

  /**
   * Returns whether a discovery document may refer to keys at this URL. A document that was
   * protected by TLS may not refer to plain HTTP, not even on a loopback address.
   */
  public boolean allowsKeysAt(URI url) {
    return JwtIssuerKeys.isSecure(url)
        && (url.getScheme().equals("https") || keys.getScheme().equals("http"));
  }
}
