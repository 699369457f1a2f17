package io.actormesh.membership.publication;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.util.function.Consumer;

/** Invokes a listener sequentially with each newer value, and logs the listener's exceptions. */
final class ListenerRunner<T> {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ListenerRunner.class);

  private final Consumer<T> consumer;

  @GuardedBy("this") private boolean delivered;

  @GuardedBy("this") private long deliveredVersion;

  private volatile boolean closed;

  ListenerRunner(Consumer<T> consumer) {
    this.consumer = consumer;
  }

  /**
   * Delivers the value unless the same or a newer version has already been delivered. The lock is
   * contended only when a listener subscribes during a publication, and it prevents the older value
   * from being delivered last.
   */
  synchronized void offer(T value, long version) {
    if (closed || (delivered && version <= deliveredVersion)) {
      return;
    }
    delivered = true;
    deliveredVersion = version;
    try {
      consumer.accept(value);
    } catch (RuntimeException e) {
      LOG.error("A listener failed on version {}; other listeners are not affected", version, e);
    }
  }

  void close() {
    closed = true;
  }
}
