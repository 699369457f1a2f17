package io.actormesh.runtime.link.http;

import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import org.apache.pekko.util.ByteString;
import org.reactivestreams.Publisher;

/** A request or response body that is streamed with backpressure. It accepts one subscriber. */
public interface StreamedBody extends Publisher<ByteString> {

  /** Returns the trailers. They are available when the subscriber receives {@code onComplete}. */
  default HttpHeaders trailers() {
    return EmptyHttpHeaders.INSTANCE;
  }
}
