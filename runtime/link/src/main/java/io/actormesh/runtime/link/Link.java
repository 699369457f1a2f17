package io.actormesh.runtime.link;

/** Sends calls to one node. Thread-safe. */
public interface Link {

  /**
   * Sends one attempt without blocking. The outcome, including a failure because the link is down
   * or full, is reported to the call's callbacks. A remote link invokes them asynchronously on its
   * event loop, whereas a local link may invoke them before this method returns.
   */
  void send(OutboundCall call);

  /**
   * Requests that the serving node cancel the call if it has not been started. The call then
   * completes with the response to the recall, its reply or its deadline, whichever occurs first.
   * May be called from any thread, and has no effect on a completed call.
   */
  void recall(OutboundCall call);

  /**
   * Sets whether the cluster has marked the peer as unreachable. Calls stop waiting for a stalled
   * peer that is unreachable. A connection on which the peer still responds is not affected.
   */
  default void setPeerUnreachable(boolean unreachable) {}

  /** Returns the current state of the link. This costs only a volatile read. */
  LinkState state();
}
