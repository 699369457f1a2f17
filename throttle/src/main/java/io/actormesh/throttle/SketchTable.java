package io.actormesh.throttle;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * An atomic value for each of the {@link SketchSlots}, which is initially 0. A page of values is
 * allocated on its first write, because a policy can have hundreds of limits with few callers each.
 * The table takes 4 KiB at first, and about 550 KiB at most. Thread-safe.
 */
final class SketchTable {

  private static final int PAGE_BITS = 6;
  private static final int PAGE_SIZE = 1 << PAGE_BITS;

  private final AtomicReferenceArray<@Nullable AtomicLongArray> pages =
      new AtomicReferenceArray<>(SketchSlots.SLOT_COUNT >> PAGE_BITS);

  long get(int slot) {
    AtomicLongArray page = pages.get(slot >> PAGE_BITS);
    return page == null ? 0 : page.get(offset(slot));
  }

  boolean compareAndSet(int slot, long expected, long next) {
    return writablePage(slot).compareAndSet(offset(slot), expected, next);
  }

  void add(int slot, long delta) {
    writablePage(slot).addAndGet(offset(slot), delta);
  }

  private AtomicLongArray writablePage(int slot) {
    int index = slot >> PAGE_BITS;
    if (pages.get(index) == null) {
      pages.compareAndSet(index, null, new AtomicLongArray(PAGE_SIZE));
    }
    return requireNonNull(pages.get(index));
  }

  private static int offset(int slot) {
    return slot & (PAGE_SIZE - 1);
  }
}
