package io.actormesh.runtime.link.stream;

import java.time.Duration;
import java.util.ArrayDeque;

/** The received streams that have no subscriber yet, oldest first. Confined to the event loop. */
final class UnreadStreams {

  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private final Duration timeout;

  UnreadStreams(Duration timeout) {
    this.timeout = timeout;
  }

  void add(StreamReader reader, long nowNanos) {
    waiting.add(new Waiting(reader, nowNanos + timeout.toNanos()));
  }

  /**
   * Cancels the streams whose subscribe timeout has expired, and returns whether there were any.
   */
  boolean expire(long nowNanos) {
    boolean anyExpired = false;
    Waiting oldest = waiting.peek();
    while (oldest != null
        && (oldest.reader().isSubscribed() || oldest.dueNanos() - nowNanos <= 0)) {
      waiting.remove();
      if (!oldest.reader().isSubscribed()) {
        anyExpired = true;
        oldest.reader().expire("The stream was not subscribed to within " + timeout);
      }
      oldest = waiting.peek();
    }
    return anyExpired;
  }

  private record Waiting(StreamReader reader, long dueNanos) {}
}
