package io.actormesh.runtime.node.system;

import io.actormesh.runtime.SuppressForbidden;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/** A thread-safe random generator that delegates to {@link ThreadLocalRandom}. */
@SuppressForbidden("this class is the node's only source of randomness")
final class ThreadSafeRandom implements RandomGenerator {

  @Override
  public long nextLong() {
    return ThreadLocalRandom.current().nextLong();
  }

  @Override
  public int nextInt(int bound) {
    return ThreadLocalRandom.current().nextInt(bound);
  }
}
