package io.actormesh.runtime.keyed;

import java.util.HashMap;
import java.util.Map;

/**
 * Divides Pekko's limit on concurrent recoveries among the services. Half of the permits are
 * reserved in equal parts, so long recoveries of one service cannot delay those of another. A
 * service that gets no permit therefore always has a recovery whose end it can wait for. This class
 * is thread-safe.
 */
public final class RecoveryPermits {

  private final Map<String, Integer> used = new HashMap<>();
  private final int permits;

  public RecoveryPermits(int permits) {
    this.permits = permits;
  }

  synchronized void join(String service) {
    used.put(service, 0);
  }

  synchronized boolean tryAcquire(String service) {
    int reserved = Math.max(1, permits / (2 * used.size()));
    int own = used.getOrDefault(service, 0);
    // With a single service, Pekko's own queue is sufficient.
    boolean granted = own < reserved || used.size() == 1 || countTaken(reserved) < permits;
    if (granted) {
      used.put(service, own + 1);
    }
    return granted;
  }

  private int countTaken(int reserved) {
    int taken = 0;
    for (int count : used.values()) {
      taken += Math.max(reserved, count);
    }
    return taken;
  }

  synchronized void release(String service) {
    used.merge(service, -1, Integer::sum);
  }
}
