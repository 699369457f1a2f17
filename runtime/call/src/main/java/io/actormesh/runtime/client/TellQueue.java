package io.actormesh.runtime.client;

import io.actormesh.runtime.client.BufferedMessage.Drop;
import io.actormesh.runtime.client.BufferedMessage.Target;
import io.actormesh.runtime.time.ExponentialBackoff;
import io.actormesh.runtime.time.Timers.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The undelivered messages for one target, which take their turns in FIFO order. A waiting
 * message's timeout restarts whenever an earlier message is delivered, so a burst expires only if
 * the target makes no progress.
 *
 * <p>This class is thread-safe. It never sends or drops a message while it holds its monitor.
 */
final class TellQueue {

  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofMillis(10), Duration.ofSeconds(1));

  private final TellBuffer buffer;
  private final Target target;
  private final Set<Entry> waiting = new LinkedHashSet<>();

  /** The messages whose turn has begun. */
  private final List<Entry> active = new ArrayList<>(1);

  private long lastDeliveryNanos;

  /** Whether a task is sending the waiting messages. New messages must not overtake that task. */
  private boolean sending;

  private boolean removed;

  TellQueue(TellBuffer buffer, Target target) {
    this.buffer = buffer;
    this.target = target;
    this.lastDeliveryNanos = buffer.timers.nowNanos();
  }

  /** Sends, buffers or drops a message. Returns false if the buffer has removed this queue. */
  boolean offer(BufferedMessage message, long addedNanos) {
    Entry entry = new Entry(message, addedNanos);
    Drop drop;
    synchronized (this) {
      if (removed) {
        return false;
      }
      drop = buffer.tryReserve(waiting.size() + active.size());
      if (drop != null) {
        advance();
      } else if (sending || !waiting.isEmpty() || active.size() >= message.window()) {
        waiting.add(entry);
        entry.scheduleExpiry();
        return true;
      } else {
        entry.beginTurn();
      }
    }
    if (drop == null) {
      entry.send();
    } else {
      message.drop(drop, buffer.timers.nowNanos());
    }
    return true;
  }

  synchronized int countAddedUntil(long nanos) {
    return (int)
        Stream.concat(active.stream(), waiting.stream())
            .filter(entry -> entry.addedNanos - nanos <= 0)
            .count();
  }

  /** Drops the messages that wait for their turn or for a retry. */
  void close() {
    List<Entry> dropped;
    synchronized (this) {
      dropped =
          Stream.concat(active.stream(), waiting.stream())
              .filter(entry -> entry.timer != null)
              .toList();
      dropped.forEach(this::remove);
      advance();
    }
    dropped.forEach(entry -> entry.message.drop(Drop.STOPPED, buffer.timers.nowNanos()));
  }

  private boolean remove(Entry entry) {
    boolean found = active.remove(entry) || waiting.remove(entry);
    if (found) {
      entry.cancelTimer();
      buffer.release();
    }
    return found;
  }

  /**
   * Starts the sending task if the next message may leave, or removes this queue if it is empty.
   */
  private void advance() {
    if (sending || removed) {
      return;
    }
    if (waiting.isEmpty() && active.isEmpty()) {
      removed = true;
      buffer.remove(target);
    } else if (nextReady() != null) {
      sending = true;
      buffer.executor.execute(this::sendWaiting);
    }
  }

  private @Nullable Entry nextReady() {
    Entry next = waiting.isEmpty() ? null : waiting.iterator().next();
    return next != null && active.size() < next.message.window() ? next : null;
  }

  private void sendWaiting() {
    for (Entry next = takeNext(); next != null; next = takeNext()) {
      next.send();
    }
  }

  private synchronized @Nullable Entry takeNext() {
    Entry next = nextReady();
    if (next == null) {
      sending = false;
      advance();
    } else {
      waiting.remove(next);
      next.beginTurn();
    }
    return next;
  }

  /** A message and its state, which the monitor of the queue guards. */
  private final class Entry implements BufferedMessage.Turn {
    private final BufferedMessage message;
    private final long addedNanos;
    private long deadlineNanos;
    private int retries;

    /** The timer for the expiry or the next retry, or null while the message is in flight. */
    private @Nullable Timer timer;

    Entry(BufferedMessage message, long addedNanos) {
      this.message = message;
      this.addedNanos = addedNanos;
    }

    private long currentDeadline() {
      return message.deadlineNanos(
          lastDeliveryNanos - addedNanos > 0 ? lastDeliveryNanos : addedNanos);
    }

    private void scheduleExpiry() {
      long delayNanos = Math.max(0, currentDeadline() - buffer.timers.nowNanos());
      timer =
          buffer.timers.schedule(
              Duration.ofNanos(delayNanos), () -> buffer.executor.execute(this::expire));
    }

    private void expire() {
      long now = buffer.timers.nowNanos();
      synchronized (TellQueue.this) {
        if (!waiting.contains(this)) {
          return;
        }
        if (currentDeadline() - now > 0) {
          scheduleExpiry();
          return;
        }
        remove(this);
        advance();
      }
      message.drop(Drop.EXPIRED, now);
    }

    private void cancelTimer() {
      if (timer != null) {
        timer.cancel();
        timer = null;
      }
    }

    private void beginTurn() {
      cancelTimer();
      deadlineNanos = currentDeadline();
      active.add(this);
    }

    private void send() {
      Target actual = target.key() == null ? message.target() : target;
      if (actual.equals(target)) {
        message.send(this, buffer.timers.nowNanos(), deadlineNanos);
      } else {
        buffer.add(actual, message, addedNanos);
        end(false);
      }
    }

    @Override
    public void end(boolean delivered) {
      synchronized (TellQueue.this) {
        if (remove(this)) {
          if (delivered) {
            lastDeliveryNanos = buffer.timers.nowNanos();
          }
          advance();
        }
      }
    }

    @Override
    public boolean retry() {
      synchronized (TellQueue.this) {
        Duration backoff = BACKOFF.after(retries);
        if (!active.contains(this)
            || buffer.isClosed()
            || deadlineNanos - buffer.timers.nowNanos() <= backoff.toNanos()) {
          return false;
        }
        timer = buffer.timers.schedule(backoff, () -> buffer.executor.execute(this::resend));
        retries++;
        return true;
      }
    }

    private void resend() {
      synchronized (TellQueue.this) {
        if (timer == null) {
          return;
        }
        timer = null;
      }
      send();
    }
  }
}
