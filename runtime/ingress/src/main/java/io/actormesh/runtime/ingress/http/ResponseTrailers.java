package io.actormesh.runtime.ingress.http;

import java.util.List;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.HttpHeader;

/**
 * A response attribute that supplies the trailers of a response. An HTTP/1.1 response has trailers
 * only if it is chunked. A trailers-only response needs no attribute: it has an empty body, and its
 * headers contain the status.
 */
@FunctionalInterface
public interface ResponseTrailers {

  AttributeKey<ResponseTrailers> KEY = AttributeKey.create("trailers", ResponseTrailers.class);

  /** Returns the trailers, if any. Called on the event loop after the body has completed. */
  List<HttpHeader> get();
}
