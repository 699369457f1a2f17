package io.actormesh.runtime.ingress.openapi;

import java.util.List;
import java.util.Optional;

/**
 * The general information about an API, for its OpenAPI document.
 *
 * @param title the name of the API
 * @param version the version of the application
 * @param server the base location of the API, as an absolute path or URL
 * @param priorities whether clients may set the priority of their calls
 * @param anonymous whether requests without credentials are allowed
 * @param security the supported authentication schemes; empty if authentication is disabled
 * @param errors the responses of the application's error function, or empty if it has none
 */
public record ApiInfo(
    String title,
    String version,
    String server,
    boolean priorities,
    boolean anonymous,
    List<ApiSecurity> security,
    Optional<MappedErrors> errors) {

  /** Creates the information about an API whose errors are problem documents. */
  public ApiInfo(
      String title,
      String version,
      String server,
      boolean priorities,
      boolean anonymous,
      List<ApiSecurity> security) {
    this(title, version, server, priorities, anonymous, security, Optional.empty());
  }

  /** Creates an instance with a defensive copy of the list. */
  public ApiInfo {
    security = List.copyOf(security);
  }
}
