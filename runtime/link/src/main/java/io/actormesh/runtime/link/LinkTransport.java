package io.actormesh.runtime.link;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Accepts and opens links. */
public interface LinkTransport {

  /** Returns the port on which this transport accepts connections. */
  int boundPort();

  /**
   * Returns the link to a peer, creating it on first use. The same link is returned until {@link
   * #forget} is called for the peer.
   */
  Link to(LinkPeer peer);

  /**
   * Closes the link to a peer that has left the cluster. Its calls fail with {@link
   * LinkFailure#CLOSED}.
   */
  void forget(LinkPeer peer);

  /**
   * Sends GOAWAY to every connected caller to announce that no further calls will be served. Calls
   * that were already accepted still receive their replies. The stage completes when all frames
   * have been written.
   */
  CompletionStage<Void> drain();

  /**
   * Drains the transport, waits up to the given timeout for accepted calls to complete, and then
   * closes all connections.
   */
  CompletionStage<Void> close(Duration timeout);
}
