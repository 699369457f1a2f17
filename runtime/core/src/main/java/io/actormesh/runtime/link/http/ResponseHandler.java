package io.actormesh.runtime.link.http;

/**
 * The receiver of the result of one request. Exactly one method is called, once, even after a
 * cancellation. It runs on the exchange's event loop, possibly before {@link Upstream#send}
 * returns, and must not block.
 */
public interface ResponseHandler {

  void onResponse(UpstreamResponse response);

  void onFailure(UpstreamFailure failure);
}
