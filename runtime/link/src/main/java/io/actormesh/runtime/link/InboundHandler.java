package io.actormesh.runtime.link;

/** Handles incoming calls. */
@FunctionalInterface
public interface InboundHandler {
  /**
   * Handles one call. Runs on the link's event loop for a remote call and on the caller's thread
   * for a local call. Must not block or throw.
   */
  void onCall(InboundCall call);
}
