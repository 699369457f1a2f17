package io.actormesh.runtime.admin;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/**
 * An operation of the admin port.
 *
 * @param path the path, in which a segment in braces matches any value
 * @param role the role that a client needs. Only {@code /mesh/} and {@code /cluster/} are guarded
 * @param redacts whether the handler hides application data from clients without the write role
 */
record AdminRoute(String method, String path, AdminRole role, boolean redacts, Handler handler) {
  /** Handles a request that matches a route. */
  @FunctionalInterface
  interface Handler {
    /**
     * Creates the response.
     *
     * @param name the value of the path's variable, or an empty string if it has none
     */
    CompletionStage<HttpResponse> handle(HttpRequest request, String name);
  }

  static AdminRoute of(String method, String path, AdminRole role, Handler handler) {
    return new AdminRoute(method, path, role, false, handler);
  }

  /** Returns a GET route for the read role. */
  static AdminRoute view(String path, Handler handler) {
    return of("GET", path, AdminRole.READ, handler);
  }

  /** Returns a view whose handler may use {@link AdminGuard#seesData}. */
  static AdminRoute redactedView(String path, Handler handler) {
    return new AdminRoute("GET", path, AdminRole.READ, true, handler);
  }

  /** Returns the value of the variable if the path matches, or empty otherwise. */
  Optional<String> match(List<String> segments) {
    String[] template = path.substring(1).split("/", -1);
    if (template.length != segments.size()) {
      return Optional.empty();
    }
    String name = "";
    for (int i = 0; i < template.length; i++) {
      if (template[i].startsWith("{")) {
        name = segments.get(i);
      } else if (!template[i].equals(segments.get(i))) {
        return Optional.empty();
      }
    }
    return Optional.of(name);
  }
}
