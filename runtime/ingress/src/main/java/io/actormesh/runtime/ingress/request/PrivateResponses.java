package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.ingress.problem.Responses;
import java.util.List;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * Keeps the responses to authenticated requests out of shared caches, which by themselves exempt
 * only requests with an {@code Authorization} header (RFC 9111, section 3.5).
 */
final class PrivateResponses {

  private static final HttpHeader PRIVATE = RawHeader.create("Cache-Control", "private");
  private static final HttpHeader PRIVATE_NO_CACHE =
      RawHeader.create("Cache-Control", "private, no-cache");

  private PrivateResponses() {}

  /** Marks a response as private, unless its route has set {@code Cache-Control}. */
  @SuppressWarnings("ReferenceEquality") // A route's own header can have the same value.
  static void mark(List<HttpHeader> headers) {
    for (int i = 0; i < headers.size(); i++) {
      HttpHeader header = headers.get(i);
      if (header.is("cache-control")) {
        if (header == Responses.NO_CACHE) {
          headers.set(i, PRIVATE_NO_CACHE);
        }
        return;
      }
    }
    headers.add(PRIVATE);
  }
}
