package io.actormesh.runtime.auth;

import java.util.List;

/**
 * The attributes of a route that access rules match against.
 *
 * @param method the HTTP method, such as {@code GET}
 * @param template the path template as declared, including parameter names but excluding the query
 */
public record GuardedRoute(String method, String template, String service, String operation) {

  /** The methods that a rule or a plain handler can name. Any other name is reported as a typo. */
  public static final List<String> METHODS =
      List.of(
          ("GET HEAD POST PUT PATCH DELETE OPTIONS TRACE CONNECT QUERY PURGE BAN PROPFIND PROPPATCH"
                  + " MKCOL MKCALENDAR COPY MOVE LOCK UNLOCK REPORT SEARCH ACL LINK UNLINK")
              .split(" "));

  /** Returns whether this is the route {@code POST /{service}/{operation}}. */
  boolean isDefault() {
    return method.equals("POST")
        && template.length() == service.length() + operation.length() + 2
        && template.startsWith(service, 1)
        && template.charAt(service.length() + 1) == '/'
        && template.endsWith(operation);
  }

  String label() {
    return method + " " + template;
  }
}
