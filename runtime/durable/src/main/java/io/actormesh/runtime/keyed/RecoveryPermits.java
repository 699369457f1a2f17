package io.actormesh.runtime.keyed;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.Map;

/**
 * Divides Pekko's limit on concurrent recoveries among the services. A service takes at most two
 * thirds of the permits that the others leave, so its long recoveries cannot delay those of
 * another. One permit is reserved for each service, so a denied service always has a running
 * recovery that will free a permit. This class is thread-safe.
 */
public final class RecoveryPermits {

  @GuardedBy("this") private final Map<String, Integer> used = new HashMap<>();

  private final int permits;

  public RecoveryPermits(int permits) {
    this.permits = permits;
  }

  synchronized void join(String service) {
    used.put(service, 0);
  }

  synchronized boolean tryAcquire(String service) {
    int own = used.getOrDefault(service, 0);
    // With a single service, Pekko's own queue is sufficient.
    boolean granted = own == 0 || used.size() == 1 || own < 2 * (permits - countTaken());
    if (granted) {
      used.put(service, own + 1);
    }
    return granted;
  }

  @GuardedBy("this") private int countTaken() {
    int taken = 0;
    for (int count : used.values()) {
      taken += Math.max(1, count);
    }
    return taken;
  }

  synchronized void release(String service) {
    used.merge(service, -1, Integer::sum);
  }
}
