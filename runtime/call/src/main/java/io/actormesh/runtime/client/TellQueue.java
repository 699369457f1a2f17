package io.actormesh.runtime.client;

import io.actormesh.runtime.client.BufferedMessage.Drop;
import io.actormesh.runtime.client.BufferedMessage.Mode;
import io.actormesh.runtime.client.BufferedMessage.Receipt;
import io.actormesh.runtime.client.BufferedMessage.Target;
import io.actormesh.runtime.link.MessageOrder;
import io.actormesh.runtime.time.ExponentialBackoff;
import io.actormesh.runtime.time.Timers.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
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

  /** The maximum number of unacknowledged one-way messages to a stateless service. */
  static final int STATELESS_WINDOW = 64;

  /** The minimum timeout in a window, which exceeds the 1 s for which a host holds a message. */
  private static final long MIN_WINDOW_TIMEOUT_NANOS = Duration.ofMillis(1500).toNanos();

  private final TellBuffer buffer;
  private final TellWindow window;
  private final Target target;
  private final NavigableSet<Entry> waiting =
      new TreeSet<>(Comparator.comparingLong(entry -> entry.position));

  /** The messages whose turn has begun. */
  private final List<Entry> active = new ArrayList<>(1);

  private long lastDeliveryNanos;
  private long added;

  /** Whether a task is sending the waiting messages. New messages must not overtake that task. */
  private boolean sending;

  private boolean removed;

  TellQueue(TellBuffer buffer, Target target) {
    this.buffer = buffer;
    this.target = target;
    this.window = buffer.newWindow(target);
    this.lastDeliveryNanos = buffer.timers.nowNanos();
  }

  /** Sends, buffers or drops a message. Returns false if the buffer has removed this queue. */
  boolean offer(BufferedMessage message, long addedNanos) {
    Entry entry;
    Drop drop;
    synchronized (this) {
      if (removed) {
        return false;
      }
      entry = new Entry(message, addedNanos, added++);
      drop = buffer.tryReserve(waiting.size() + active.size());
      if (drop != null) {
        advance();
      } else if (sending || !waiting.isEmpty() || !entry.fits()) {
        waiting.add(entry);
        entry.scheduleExpiry();
        return true;
      } else {
        entry.beginTurn();
        // The messages of a window must reach the link in the order of their numbers.
        sending = entry.order.previous() != 0;
      }
    }
    if (drop == null) {
      entry.send();
      if (entry.order.previous() != 0) {
        endSending();
      }
    } else {
      message.drop(drop, buffer.timers.nowNanos());
    }
    return true;
  }

  private synchronized void endSending() {
    sending = false;
    advance();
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
    Entry next = waiting.isEmpty() ? null : waiting.first();
    return next != null && next.fits() ? next : null;
  }

  private void sendWaiting() {
    for (Entry next = takeNext(); next != null; next = takeNext()) {
      next.send();
    }
  }

  private synchronized @Nullable Entry takeNext() {
    Entry next = nextReady();
    if (next == null) {
      endSending();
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
    private final long position;
    private MessageOrder order = MessageOrder.UNNUMBERED;
    private long sentNanos;
    private long deadlineNanos;
    private int retries;

    /** Whether the message may be part of the window, as of the last check of {@link #fits}. */
    private boolean shares;

    /** The timer for the expiry or the next retry, or null while the message is in flight. */
    private @Nullable Timer timer;

    Entry(BufferedMessage message, long addedNanos, long position) {
      this.position = position;
      this.message = message;
      this.addedNanos = addedNanos;
    }

    private boolean fits() {
      Mode mode = message.mode();
      shares =
          mode == Mode.WINDOWED
              && currentDeadline() - buffer.timers.nowNanos() > MIN_WINDOW_TIMEOUT_NANOS;
      return active.size()
          < (mode == Mode.UNORDERED ? STATELESS_WINDOW : shares ? window.size() : 1);
    }

    @Override
    public MessageOrder order() {
      return order;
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
      sentNanos = buffer.timers.nowNanos();
      order = window.next(shares, !waiting.isEmpty());
      active.add(this);
    }

    private void send() {
      Target actual = target.key() == null ? message.target() : target;
      if (actual.equals(target)) {
        message.send(this, buffer.timers.nowNanos(), deadlineNanos);
      } else {
        buffer.add(actual, message, addedNanos);
        end(Receipt.UNCONFIRMED);
      }
    }

    @Override
    public void end(Receipt receipt) {
      synchronized (TellQueue.this) {
        if (remove(this)) {
          if (receipt != Receipt.UNCONFIRMED) {
            lastDeliveryNanos = buffer.timers.nowNanos();
          }
          if (receipt == Receipt.DELIVERED_IN_ORDER) {
            window.onDelivered(lastDeliveryNanos - sentNanos);
          } else {
            window.close();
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

    @Override
    public boolean requeue() {
      synchronized (TellQueue.this) {
        if (buffer.isClosed() || !active.remove(this)) {
          return false;
        }
        window.close();
        waiting.add(this);
        scheduleExpiry();
        advance();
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
