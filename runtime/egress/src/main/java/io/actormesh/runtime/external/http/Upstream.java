package io.actormesh.runtime.external.http;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client for one address. It connects on demand, and has a connection pool per event loop.
 * It has no request timeout: the caller cancels the exchange at its deadline. Thread-safe.
 */
public interface Upstream {

  /** The receiver of the results of connection attempts. */
  @FunctionalInterface
  interface ConnectListener {

    /**
     * Called on an event loop after each connection attempt, before waiting requests fail.
     *
     * @param failure the failure, or null if the connection was established
     */
    void onConnectResult(@Nullable UpstreamFailure failure);
  }

  /** Sends a request on the caller's event loop, or on any loop if the caller is not on one. */
  Exchange send(UpstreamRequest request, ResponseHandler handler);

  /**
   * Opens a connection and adds it to the pool, unless a connection is idle or has a free stream.
   * The stage fails with an {@link UpstreamFailure} if the attempt fails.
   */
  CompletionStage<Void> connect();

  UpstreamSettings settings();

  /** Returns the number of established connections. */
  int openConnections();

  /**
   * Fails new and waiting requests as not started, and closes each connection as soon as its
   * exchanges have ended.
   */
  void close();
}
