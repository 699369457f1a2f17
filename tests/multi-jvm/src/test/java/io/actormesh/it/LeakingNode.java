package io.actormesh.it;

import io.actormesh.runtime.node.MeshNode;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.ArrayList;
import java.util.List;

/** A node that fills its old generation with objects that stay reachable. */
public final class LeakingNode {

  static final List<byte[]> LEAK = new ArrayList<>();

  private LeakingNode() {}

  public static void main(String[] args) {
    var unused = MeshNode.builder().start();
    MemoryPoolMXBean old =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
            .findFirst()
            .orElseThrow();
    ManagementFactory.getMemoryMXBean().gc();
    while (old.getUsage().getUsed() < old.getUsage().getMax() / 100 * 95) {
      long missing = old.getUsage().getMax() / 100 * 96 - old.getUsage().getUsed();
      for (long added = 0; added < missing; added += 100_000) {
        LEAK.add(new byte[100_000]);
      }
      ManagementFactory.getMemoryMXBean().gc();
    }
  }
}
