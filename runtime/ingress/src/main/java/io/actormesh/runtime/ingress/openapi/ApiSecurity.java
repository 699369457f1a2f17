package io.actormesh.runtime.ingress.openapi;

import java.util.Optional;

/**
 * An authentication scheme in the OpenAPI document.
 *
 * @param name the name of the scheme in the document
 * @param kind the type of credential
 * @param header the name of the header, the cookie or the HTTP scheme; ignored for {@link
 *     Kind#JWT}; the URL of the discovery document for {@link Kind#OPEN_ID}
 * @param clientId the OAuth client of the documentation page, for {@link Kind#OPEN_ID}
 * @param audience the audience that this client requests
 */
public record ApiSecurity(
    String name, Kind kind, String header, Optional<String> clientId, Optional<String> audience) {

  /** Creates a scheme without an OAuth client. */
  public ApiSecurity(String name, Kind kind, String header) {
    this(name, kind, header, Optional.empty(), Optional.empty());
  }

  /** The type of credential that a client sends. */
  public enum Kind {
    /** An API key in a dedicated header. */
    API_KEY,
    /** A JSON Web Token in an {@code Authorization: Bearer} header. */
    JWT,
    /** An API key or a session in a cookie. */
    COOKIE,
    /** A scheme of the {@code Authorization} header. */
    HTTP,
    /** An access token from a login at an OpenID provider. */
    OPEN_ID
  }
}
