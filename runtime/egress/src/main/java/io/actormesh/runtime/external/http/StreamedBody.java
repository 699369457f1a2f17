package io.actormesh.runtime.external.http;

import io.actormesh.runtime.client.AttemptUpload;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import org.apache.pekko.util.ByteString;
import org.reactivestreams.Publisher;

/**
 * A request or response body that is streamed with backpressure. It has one subscriber at a time.
 */
public interface StreamedBody extends Publisher<ByteString> {

  /**
   * Returns whether another subscriber would receive the whole body again, so that the request can
   * be repeated after the body has been read.
   */
  default boolean isReplayable() {
    return false;
  }

  /** Reports the progress of a request body to the attempt that is about to subscribe. */
  default void reportTo(AttemptUpload upload) {}

  /** Returns the trailers. They are available when the subscriber receives {@code onComplete}. */
  default HttpHeaders trailers() {
    return EmptyHttpHeaders.INSTANCE;
  }
}
