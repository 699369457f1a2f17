package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.link.Refusal;

/** A hook that can delay the reply of a call. Its methods may be called on any thread. */
public interface ReplyGuard {

  /**
   * Receives a message for the reply reference, even if the call has already ended.
   *
   * @return true if the guard has taken the message and will call {@link HostedCall#complete}
   */
  boolean onReply(Object message);

  /**
   * Receives a failure of the service. An expired deadline is not reported.
   *
   * @return true if the failure must be ignored, because the guard is about to send a reply
   */
  boolean onFailure(Refusal refusal);
}
