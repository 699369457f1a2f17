package io.actormesh.runtime.external.http;

/**
 * The receiver of the result of one request. Either {@link #onResponse} or {@link #onFailure} is
 * called, once, even after a cancellation. Each method runs on the exchange's event loop, possibly
 * before {@link Upstream#send} returns, and must not block.
 */
public interface ResponseHandler {

  /** Reports that the final response headers have arrived. The exchange may still fail. */
  default void onHead() {}

  void onResponse(UpstreamResponse response);

  void onFailure(UpstreamFailure failure);
}
