package io.actormesh.runtime.link;

import io.netty.util.ResourceLeakDetector;
import io.netty.util.ResourceLeakDetector.Level;
import java.util.stream.Stream;

/**
 * Configures Netty's buffer leak detection. By default, Netty samples one in 128 buffers and
 * records stack traces for it, which costs up to 20% of a call's CPU time.
 */
final class LeakDetection {

  private LeakDetection() {}

  /** Disables leak detection for the whole process, unless a level has been configured. */
  static void disableUnlessConfigured() {
    boolean configured =
        Stream.of("io.netty.leakDetection.level", "io.netty.leakDetectionLevel")
            .anyMatch(property -> System.getProperty(property) != null);
    if (!configured && ResourceLeakDetector.getLevel() == Level.SIMPLE) {
      ResourceLeakDetector.setLevel(Level.DISABLED);
    }
  }
}
