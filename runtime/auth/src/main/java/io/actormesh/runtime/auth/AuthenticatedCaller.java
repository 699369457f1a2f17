package io.actormesh.runtime.auth;

import io.actormesh.runtime.call.Authorities;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The identity, roles and scopes of the caller of a request.
 *
 * @param identity the caller's identity, or an empty string if the request has no credentials
 * @param roles the roles granted by the API key's configuration or by the token
 * @param scopes the scopes granted by the token
 * @param admitted whether the caller may use the routes that no rule names
 */
public record AuthenticatedCaller(
    String identity, Set<String> roles, Set<String> scopes, boolean admitted) {

  /** A caller without credentials, who needs a rule that allows anonymous callers. */
  public static final AuthenticatedCaller ANONYMOUS =
      new AuthenticatedCaller("", Set.of(), Set.of());

  /** A caller without credentials, for whom authentication is optional. */
  public static final AuthenticatedCaller ADMITTED_ANONYMOUS =
      new AuthenticatedCaller("", Set.of(), Set.of(), true);

  /** Creates a caller that is admitted if it has an identity. */
  public AuthenticatedCaller(String identity, Set<String> roles, Set<String> scopes) {
    this(identity, roles, scopes, !identity.isEmpty());
  }

  public AuthenticatedCaller {
    roles = Set.copyOf(roles);
    scopes = Set.copyOf(scopes);
  }

  /** Returns the roles and scopes under the names that Spring Security gives them. */
  public Authorities authorities() {
    return roles.isEmpty() && scopes.isEmpty()
        ? Authorities.NONE
        : Authorities.of(
            Stream.concat(
                roles.stream().map(Authorities::ofRole),
                scopes.stream().map(scope -> "SCOPE_" + scope)));
  }

  /** Returns whether the caller has an identity, as opposed to being anonymous. */
  public boolean authenticated() {
    return !identity.isEmpty();
  }
}
