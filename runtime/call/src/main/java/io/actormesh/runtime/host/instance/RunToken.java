package io.actormesh.runtime.host.instance;

import org.apache.pekko.actor.DeadLetterSuppression;

/**
 * A mailbox message that makes an instance run its next queued call. The token carries no data, so
 * calls never wait in the mailbox, where they could be neither removed nor reordered. Tokens left
 * behind by a stopped actor are not logged as dead letters, because the corresponding calls are
 * still in the host's queue.
 */
public enum RunToken implements KeyedMessage, DeadLetterSuppression {
  RUN
}
