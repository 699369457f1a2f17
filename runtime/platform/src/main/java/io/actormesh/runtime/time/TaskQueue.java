package io.actormesh.runtime.time;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The pending tasks of {@link TicklessScheduler}, and the tick at which its thread must wake up.
 *
 * <p>Any thread may {@link #add} a task, which pushes it onto a lock-free inbox. Only the
 * scheduler's thread calls {@link #advance}, which sorts the inbox into one bucket per tick. Most
 * timeouts are canceled before that, so they are never sorted.
 */
final class TaskQueue {

  static final long NEVER = Long.MAX_VALUE;

  /** The inbox size that wakes the thread, which bounds the memory of canceled tasks. */
  static final int MAX_INBOX_SIZE = 16_384;

  private static final int MIN_PURGE_SIZE = 1024;

  private final AtomicReference<@Nullable ScheduledTask> inbox = new AtomicReference<>();

  /**
   * The tick by which the thread calls {@link #advance}. It rises only after it has been reached,
   * even if its task was canceled. Otherwise, each of a series of timeouts would wake the thread.
   */
  private final AtomicLong wakeTick = new AtomicLong(NEVER);

  private final TreeMap<Long, ArrayDeque<ScheduledTask>> buckets = new TreeMap<>();
  private int size;
  private int purgeSize = MIN_PURGE_SIZE;

  /** Adds a task, and returns whether the caller must wake the scheduler's thread. */
  boolean add(ScheduledTask task) {
    ScheduledTask head;
    do {
      head = inbox.get();
      task.next = head;
      task.inboxSize = head == null ? 1 : head.inboxSize + 1;
    } while (!inbox.compareAndSet(head, task));
    return wakeBy(task.dueTick) || task.inboxSize % MAX_INBOX_SIZE == 0;
  }

  /**
   * Removes the tasks that are due at the given tick, and passes them to the consumer. Tasks of the
   * same tick keep the order in which they were added.
   *
   * @return the tick of the next call, or {@link #NEVER}
   */
  long advance(long tick, Consumer<ScheduledTask> due) {
    // The reset precedes the read of the inbox, so a concurrent add is either read or sees it.
    if (wakeTick.get() <= tick) {
      wakeTick.set(NEVER);
    }
    sortInbox();
    for (Map.Entry<Long, ArrayDeque<ScheduledTask>> first;
        (first = buckets.firstEntry()) != null; ) {
      ScheduledTask task = first.getValue().peek();
      if (task == null) {
        buckets.remove(first.getKey());
      } else if (task.isCancelled() || task.dueTick <= tick) {
        first.getValue().remove();
        size--;
        if (!task.isCancelled()) {
          due.accept(task);
        }
      } else {
        wakeBy(task.dueTick);
        break;
      }
    }
    return wakeTick.get();
  }

  /** Returns the number of tasks in the buckets, including canceled ones. */
  int size() {
    return size;
  }

  private boolean wakeBy(long tick) {
    return tick < wakeTick.get() && tick < wakeTick.getAndAccumulate(tick, Math::min);
  }

  private void sortInbox() {
    ScheduledTask oldest = null;
    for (ScheduledTask task = inbox.getAndSet(null); task != null; ) {
      ScheduledTask older = task.next;
      task.next = null;
      if (!task.isCancelled()) {
        task.next = oldest;
        oldest = task;
      }
      task = older;
    }
    for (ScheduledTask task = oldest; task != null; ) {
      ScheduledTask newer = task.next;
      task.next = null;
      buckets.computeIfAbsent(task.dueTick, tick -> new ArrayDeque<>(2)).add(task);
      size++;
      task = newer;
    }
    if (size >= purgeSize) {
      purge();
    }
  }

  /** Discards canceled tasks. It runs whenever the size has doubled, so it is amortized O(1). */
  private void purge() {
    buckets.values().forEach(bucket -> bucket.removeIf(ScheduledTask::isCancelled));
    buckets.values().removeIf(ArrayDeque::isEmpty);
    size = buckets.values().stream().mapToInt(ArrayDeque::size).sum();
    purgeSize = Math.max(MIN_PURGE_SIZE, 2 * size);
  }
}
