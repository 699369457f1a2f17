package io.actormesh.membership.lease;

import static io.actormesh.membership.lease.LeaseClock.NEVER;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The work that waits to start on this node, and the fencing tokens for it.
 *
 * <p>A token is issued in two rounds. The node first learns the highest token from a majority, and
 * then waits until a majority knows the next one. Tokens are at least the wall clock's epoch
 * milliseconds, so that they keep growing after a restart of all nodes.
 */
final class Takeovers {

  private static final class TokenRequest {
    final LongConsumer recipient;
    final long startedAt;
    long token = NEVER;

    TokenRequest(LongConsumer recipient, long startedAt) {
      this.recipient = recipient;
      this.startedAt = startedAt;
    }
  }

  private final Voters voters;
  private final LongSupplier wallMillis;
  private final List<Runnable> waiting = new ArrayList<>();
  private final List<LongConsumer> waitingForToken = new ArrayList<>();
  private final List<TokenRequest> requests = new ArrayList<>();
  private long highestToken;

  Takeovers(Voters voters, LongSupplier wallMillis) {
    this.voters = voters;
    this.wallMillis = wallMillis;
  }

  void await(Runnable start) {
    waiting.add(start);
  }

  void awaitToken(LongConsumer recipient) {
    waitingForToken.add(recipient);
  }

  boolean isAnyWaiting() {
    return !waiting.isEmpty() || !waitingForToken.isEmpty() || !requests.isEmpty();
  }

  long highestToken() {
    return highestToken;
  }

  void onToken(long token) {
    highestToken = Math.max(highestToken, token);
  }

  /**
   * Starts the waiting work, and returns whether a round of heartbeats is needed. Call this method
   * only while this node holds its lease and all revoked members have stopped.
   */
  boolean proceed(long now) {
    boolean needsRound = !waitingForToken.isEmpty();
    waitingForToken.forEach(recipient -> requests.add(new TokenRequest(recipient, now)));
    waitingForToken.clear();
    List<Runnable> ready = new ArrayList<>(waiting);
    waiting.clear();

    for (TokenRequest request : List.copyOf(requests)) {
      if (request.token == NEVER
          && voters.support(
              peer -> peer.link.echoedAt() >= request.startedAt,
              voters.arbiter.confirmedAt >= request.startedAt)) {
        highestToken = Math.max(highestToken + 1, wallMillis.getAsLong());
        request.token = highestToken;
        needsRound = true;
      }
      if (request.token != NEVER
          && voters.support(
              peer -> peer.token >= request.token, voters.arbiter.token >= request.token)) {
        requests.remove(request);
        ready.add(() -> request.recipient.accept(request.token));
      }
    }
    ready.forEach(Runnable::run);
    return needsRound;
  }
}
