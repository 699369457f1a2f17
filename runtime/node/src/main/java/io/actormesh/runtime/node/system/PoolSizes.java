package io.actormesh.runtime.node.system;

import com.typesafe.config.Config;
import io.actormesh.runtime.config.ValueOrigin;
import io.actormesh.runtime.host.dispatch.HostDispatchers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits the dispatchers that grow with the number of cores, if the heap is too small for them. */
final class PoolSizes {
  private static final Logger LOG = LoggerFactory.getLogger(PoolSizes.class);
  private static final List<String> DISPATCHERS =
      List.of(
          HostDispatchers.POOL,
          "pekko.actor.default-dispatcher",
          "pekko.actor.internal-dispatcher",
          "pekko.remote.default-remote-dispatcher");

  private PoolSizes() {}

  /** Returns the settings for all dispatchers whose size the application has left unchanged. */
  static Map<String, Integer> limits(Config application, int cores, int usableCores) {
    Map<String, Integer> limits = new HashMap<>();
    if (usableCores == cores) {
      return limits;
    }
    LOG.info(
        "The JVM has {} cores, but the default thread pools are sized for {} because of the heap size. To use more, raise -Xmx. See docs/operations/sizing.md",
        cores,
        usableCores);
    for (String dispatcher : DISPATCHERS) {
      String path = dispatcher + ".fork-join-executor";
      if (ValueOrigin.isReference(application.getValue(path))) {
        Config size = application.getConfig(path);
        int scaled = (int) Math.ceil(usableCores * size.getDouble("parallelism-factor"));
        limits.put(
            path + ".parallelism-max",
            Math.min(
                size.getInt("parallelism-max"), Math.max(size.getInt("parallelism-min"), scaled)));
      }
    }
    return limits;
  }
}
