package io.actormesh.runtime.host.instance;

import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Counts the run tokens in an actor's mailbox. There is at most one token for each queued call, up
 * to the instance's concurrency limit.
 *
 * <p>Any thread that enqueues a call, releases a permit or consumes a token then tries to issue the
 * next token. Each thread reads the shared state only after publishing its own change, so at least
 * one of two racing threads sees both changes, and no call is left without a token.
 */
final class RunTokens {

  private final ActorRef<RunToken> mailbox;
  private final AtomicInteger outstanding = new AtomicInteger();

  RunTokens(ActorRef<RunToken> mailbox) {
    this.mailbox = mailbox;
  }

  /** Sends one token to the actor if fewer than {@code target} tokens are outstanding. */
  void issue(int target) {
    int current = outstanding.get();
    while (current < target) {
      if (outstanding.compareAndSet(current, current + 1)) {
        mailbox.tell(RunToken.RUN);
        return;
      }
      current = outstanding.get();
    }
  }

  /** Records that the actor has taken a token from its mailbox. */
  void onReceived() {
    outstanding.decrementAndGet();
  }

  int outstanding() {
    return outstanding.get();
  }
}
