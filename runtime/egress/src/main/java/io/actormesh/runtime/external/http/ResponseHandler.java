package io.actormesh.runtime.external.http;

/**
 * The receiver of the result of one request. Either {@link #onResponse} or {@link #onFailure} is
 * called, once, even after a cancellation. Each method runs on the exchange's event loop, possibly
 * before {@link Upstream#send} returns, and must not block.
 */
public interface ResponseHandler {

  /** Called when the request has a connection, and again if the transport resends it. */
  default void onSend() {}

  /**
   * Called when the request has waited unusually long for a connection. If this returns true, the
   * request fails as not started. The connection attempt continues in either case.
   */
  default boolean tryFailOver() {
    return false;
  }

  /** Reports that the final response headers have arrived. The exchange may still fail. */
  default void onHead() {}

  void onResponse(UpstreamResponse response);

  void onFailure(UpstreamFailure failure);
}
