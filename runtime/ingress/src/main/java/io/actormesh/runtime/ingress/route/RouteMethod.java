package io.actormesh.runtime.ingress.route;

import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpMethod;
import org.apache.pekko.http.javadsl.model.HttpMethods;

/** The HTTP methods that a route can have. */
public enum RouteMethod {
  GET(false),
  POST(true),
  PUT(true),
  PATCH(true),
  DELETE(false);

  private final boolean takesBody;

  RouteMethod(boolean takesBody) {
    this.takesBody = takesBody;
  }

  /**
   * Returns whether requests with this method have a JSON body, which supplies the message
   * components that are not bound to the path or query.
   */
  public boolean takesBody() {
    return takesBody;
  }

  /**
   * Returns the route method for an HTTP method, or empty if it is not supported. HEAD maps to GET.
   */
  public static Optional<RouteMethod> forHttpMethod(HttpMethod method) {
    // Identity comparison is safe because Pekko parses the standard methods to these constants.
    if (method == HttpMethods.POST) {
      return Optional.of(POST);
    }
    if (method == HttpMethods.GET || method == HttpMethods.HEAD) {
      return Optional.of(GET);
    }
    if (method == HttpMethods.PUT) {
      return Optional.of(PUT);
    }
    if (method == HttpMethods.PATCH) {
      return Optional.of(PATCH);
    }
    return method == HttpMethods.DELETE ? Optional.of(DELETE) : Optional.empty();
  }
}
