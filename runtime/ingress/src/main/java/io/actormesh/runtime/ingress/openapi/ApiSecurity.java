package io.actormesh.runtime.ingress.openapi;

/**
 * An authentication scheme in the OpenAPI document.
 *
 * @param name the name of the scheme in the document
 * @param kind the type of credential
 * @param header the name of the header, the cookie or the HTTP scheme; ignored for {@link Kind#JWT}
 */
public record ApiSecurity(String name, Kind kind, String header) {
  /** The type of credential that a client sends. */
  public enum Kind {
    /** An API key in a dedicated header. */
    API_KEY,
    /** A JSON Web Token in an {@code Authorization: Bearer} header. */
    JWT,
    /** An API key or a session in a cookie. */
    COOKIE,
    /** A scheme of the {@code Authorization} header. */
    HTTP
  }
}
