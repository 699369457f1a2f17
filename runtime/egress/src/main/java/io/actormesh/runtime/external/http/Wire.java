package io.actormesh.runtime.external.http;

import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.HttpHeaders;
import org.apache.pekko.util.ByteString;

/** The HTTP/1.1 connection or HTTP/2 stream of one exchange. Used only on its event loop. */
interface Wire {

  /** Writes a chunk of a streamed request body. */
  ChannelFuture writeChunk(ByteString chunk);

  /** Completes a streamed request body. */
  void finishRequest(HttpHeaders trailers);

  /** Reports that response bytes have left the exchange's buffer, so that more can be received. */
  void onConsumed(int bytes);

  /** Resets the stream or closes the connection. The exchange receives no further events. */
  void abort();

  /** Returns whether a larger flow control window would speed up a large response. */
  default boolean isLimitedByWindow() {
    return false;
  }

  /** Permits the server to send more bytes ahead of the reader. */
  default void enlargeWindow(int bytes) {}
}
