package io.actormesh.runtime.host.dispatch;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Records which service's actor each thread is running, so that a starvation warning can name the
 * cause. A thread writes only its own slot, without a lock or a memory fence. This class is
 * thread-safe.
 */
public final class ThreadOccupancy {

  private final Map<String, Integer> ids = new ConcurrentHashMap<>();
  private final AtomicInteger lastId = new AtomicInteger();
  private final Map<Thread, Slot> slots = new ConcurrentHashMap<>();

  @SuppressWarnings("ThreadLocalUsage") // Each node in a JVM has separate records.
  private final ThreadLocal<Slot> currentSlot = ThreadLocal.withInitial(this::newSlot);

  /** The record of one thread. */
  public static final class Slot {

    /** The position of the value. The rest of the array is padding against false sharing. */
    private static final int INDEX = 16;

    private final AtomicIntegerArray padded = new AtomicIntegerArray(2 * INDEX);

    private Slot() {}

    /** Records that the thread has left the actor. */
    public void leave() {
      padded.setOpaque(INDEX, 0);
    }
  }

  /** Returns the ID of a service. Storing an ID avoids the garbage collector's write barrier. */
  public int idOf(String service) {
    return ids.computeIfAbsent(service, name -> lastId.incrementAndGet());
  }

  /** Records that the current thread is running an actor of a service, and returns its slot. */
  public Slot enter(int serviceId) {
    Slot slot = currentSlot.get();
    slot.padded.setOpaque(Slot.INDEX, serviceId);
    return slot;
  }

  private Slot newSlot() {
    slots.keySet().removeIf(thread -> !thread.isAlive());
    Slot slot = new Slot();
    slots.put(Thread.currentThread(), slot);
    return slot;
  }

  /** Returns the number of threads that each running service currently occupies. */
  Map<String, Integer> sample() {
    Map<Integer, String> names = new TreeMap<>();
    ids.forEach((service, id) -> names.put(id, service));
    Map<String, Integer> threads = new TreeMap<>();
    for (Slot slot : slots.values()) {
      String service = names.get(slot.padded.getOpaque(Slot.INDEX));
      if (service != null) {
        threads.merge(service, 1, Integer::sum);
      }
    }
    return threads;
  }
}
