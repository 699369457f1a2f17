package io.actormesh.runtime.ingress.request;

/** Ends the open-ended exchanges whose clients are no longer authorized. */
@FunctionalInterface
public interface StreamGuard {

  /**
   * Starts watching the credentials of an authorized request.
   *
   * @param handler ends the stream. It is called at most once, on any thread
   * @return an idempotent action that stops watching
   */
  Runnable watch(RequestExchange exchange, OpenStream.AbortHandler handler);
}
