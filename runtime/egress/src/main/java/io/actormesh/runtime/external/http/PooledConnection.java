package io.actormesh.runtime.external.http;

/** An established connection to an upstream. Used only on its event loop. */
interface PooledConnection {

  /** Returns whether the connection can start another exchange now. */
  boolean isAvailable();

  /** Writes the request of an exchange. */
  void start(ClientExchange exchange);

  /** Stops accepting exchanges, and closes the connection when the current ones have ended. */
  void retire();

  /** Returns whether the connection has had no exchange for longer than its idle timeout. */
  boolean isExpired(long nowNanos);
}
