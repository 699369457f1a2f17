package io.actormesh.runtime.client;

import io.actormesh.runtime.client.BufferedMessage.Drop;
import io.actormesh.runtime.client.BufferedMessage.Target;
import io.actormesh.runtime.time.Timers;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The undelivered messages of a node's actor references. Each target has its own {@link TellQueue},
 * which exists only while it has messages. This class is thread-safe.
 */
final class TellBuffer {

  static final int MAX_PER_TARGET = 10_000;
  static final int MAX_PER_NODE = 100_000;

  /** The part of the node's capacity that is reserved, so that stuck targets cannot use it up. */
  static final int RESERVE = 20_000;

  /** The number of messages up to which a target may use the reserve. */
  static final int MAX_PER_TARGET_IN_RESERVE = 16;

  final Timers timers;

  /** Sends the messages that had to wait, so that no actor or event loop does that work. */
  final Executor executor;

  private final ConcurrentMap<Target, TellQueue> queues = new ConcurrentHashMap<>();
  private final AtomicInteger size = new AtomicInteger();
  private final long nodeId;
  private final AtomicLong lastNumber;
  private volatile boolean closed;

  /**
   * Creates an empty buffer.
   *
   * @param nodeId a random number that distinguishes the windows of this node
   */
  TellBuffer(Timers timers, Executor executor, long nodeId) {
    this.nodeId = nodeId;
    this.lastNumber = new AtomicLong(nodeId >>> 2);
    this.timers = timers;
    this.executor = executor;
  }

  /** Sends a message on the current thread if its target is ready, and buffers it otherwise. */
  void add(BufferedMessage message) {
    Target target = message.target();
    // Messages that were sent before their key could be determined must not be overtaken. Their
    // queue passes each message on to the queue of its key.
    Target unkeyed = target.withoutKey();
    add(queues.containsKey(unkeyed) ? unkeyed : target, message, timers.nowNanos());
  }

  void add(Target target, BufferedMessage message, long addedNanos) {
    TellQueue queue;
    do {
      queue = queues.computeIfAbsent(target, absent -> new TellQueue(this, absent));
    } while (!queue.offer(message, addedNanos));
  }

  TellWindow newWindow(Target target) {
    return new TellWindow(nodeId + target.hashCode(), lastNumber::incrementAndGet);
  }

  boolean hasMessages(Target target) {
    return queues.containsKey(target);
  }

  /** Returns the number of undelivered messages that were added at or before the given time. */
  int countAddedUntil(long nanos) {
    return queues.values().stream().mapToInt(queue -> queue.countAddedUntil(nanos)).sum();
  }

  /** Drops the messages that are not in flight, and all later messages. */
  void close() {
    closed = true;
    queues.values().forEach(TellQueue::close);
  }

  boolean isClosed() {
    return closed;
  }

  /** Reserves capacity for one more message of a target. Returns null on success. */
  @Nullable Drop tryReserve(int targetSize) {
    if (closed) {
      return Drop.STOPPED;
    }
    if (targetSize >= MAX_PER_TARGET) {
      return Drop.TARGET_FULL;
    }
    int limit = targetSize < MAX_PER_TARGET_IN_RESERVE ? MAX_PER_NODE : MAX_PER_NODE - RESERVE;
    if (size.incrementAndGet() > limit) {
      release();
      return Drop.NODE_FULL;
    }
    return null;
  }

  void release() {
    size.decrementAndGet();
  }

  void remove(Target target) {
    queues.remove(target);
  }
}
