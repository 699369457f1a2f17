package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.config.UrlChange;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Uri;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** Builds the responses that redirect a client. */
final class Redirects {

  private Redirects() {}

  /**
   * Returns the scheme, the host and the port of a redirect. A new scheme implies its default port.
   *
   * @param scheme the scheme that the client used
   * @throws InvalidRequestException if neither the request nor the change has a host
   */
  static String origin(Uri request, String scheme, UrlChange change) {
    String newScheme = change.scheme().orElse(scheme);
    String host = change.host().orElseGet(() -> request.getHost().address());
    if (host.isEmpty()) {
      throw ProxyProblems.invalid("The request has no Host header, which a redirect requires.");
    }
    int port =
        change
            .port()
            .orElse(change.scheme().isPresent() ? 0 : request.asScala().authority().port());
    boolean standard = port == 0 || port == (newScheme.equals("https") ? 443 : 80);
    return newScheme
        + "://"
        + (host.indexOf(':') < 0 ? ProxyPaths.escape(host, "/\\?#@") : '[' + host + ']')
        + (standard ? "" : ":" + port);
  }

  static HttpResponse response(int status, String location) {
    return HttpResponse.create()
        .withStatus(status)
        .addHeader(RawHeader.create("Location", location));
  }
}
