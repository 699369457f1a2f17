package io.actormesh.runtime.external.http;

/** A request in flight. Thread-safe. */
public interface Exchange {

  /**
   * Aborts the request and its response, unless the exchange has already ended. Resets the HTTP/2
   * stream with CANCEL, or closes the HTTP/1.1 connection.
   */
  void cancel();
}
