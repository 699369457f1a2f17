package io.actormesh.runtime.ingress;

import io.actormesh.runtime.ingress.openapi.ApiSecurity;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * The place in a request from which an application's authenticator reads credentials. The OpenAPI
 * document and the {@code WWW-Authenticate} header describe it to clients. Immutable.
 */
public final class AuthenticationScheme {
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._-]+");

  private final ApiSecurity.Kind kind;
  private final String name;

  private AuthenticationScheme(ApiSecurity.Kind kind, String name) {
    if (!TOKEN.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "name: '" + name + "' (expected: letters, digits and ._-)");
    }
    this.kind = kind;
    this.name = name;
  }

  /**
   * Returns a scheme of the {@code Authorization} header, such as {@code Basic} or {@code Bearer}.
   */
  public static AuthenticationScheme http(String scheme) {
    return new AuthenticationScheme(ApiSecurity.Kind.HTTP, scheme);
  }

  /** Returns the scheme whose credential is the value of a header. */
  public static AuthenticationScheme header(String name) {
    return new AuthenticationScheme(ApiSecurity.Kind.API_KEY, name);
  }

  /** Returns the scheme whose credential is the value of a cookie. */
  public static AuthenticationScheme cookie(String name) {
    return new AuthenticationScheme(ApiSecurity.Kind.COOKIE, name);
  }

  /**
   * Returns the scheme for the OpenAPI document.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public ApiSecurity toApiSecurity() {
    if (kind != ApiSecurity.Kind.HTTP) {
      return new ApiSecurity(kind == ApiSecurity.Kind.COOKIE ? "cookie-" + name : name, kind, name);
    }
    String scheme = name.toLowerCase(Locale.ROOT);
    // Client generators know only these schemes. For any other, the client supplies the whole
    // header.
    return scheme.equals("basic") || scheme.equals("bearer")
        ? new ApiSecurity(scheme, kind, scheme)
        : new ApiSecurity("authorization", ApiSecurity.Kind.API_KEY, "Authorization");
  }

  /**
   * Returns the challenge for a 401 response.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public String challenge() {
    return kind == ApiSecurity.Kind.HTTP
        ? name
            + " realm=\"actormesh\""
            + (name.equalsIgnoreCase("Basic") ? ", charset=\"UTF-8\"" : "")
        : "ApiKey realm=\"actormesh\", "
            + (kind == ApiSecurity.Kind.COOKIE ? "cookie" : "header")
            + "=\""
            + name
            + '"';
  }
}
