package io.actormesh.runtime.node.system;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueType;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A workaround for Pekko list settings that are given as system properties, such as {@code
 * -Dpekko.cluster.seed-nodes.0=...}.
 *
 * <p>A new actor system validates its configuration against {@link ConfigFactory#defaultReference},
 * which includes the system properties, and requires every index that they contain. The validation
 * therefore fails if the node has replaced such a list, as it does with the seed nodes and the
 * roles. Pekko cannot skip the validation, so this class removes those properties until the actor
 * system exists. The node has already read their values.
 */
final class IndexedProperties {

  private static final Pattern INDEXED = Pattern.compile("(pekko(?:\\.[\\w-]+)+)\\.\\d+");

  /** Serializes the changes to the system properties by the nodes of one JVM. */
  private static final Object LOCK = new Object();

  private IndexedProperties() {}

  /**
   * Creates an actor system while the properties for the lists of its configuration are removed.
   */
  static <T> T hideDuring(Config config, Supplier<T> createSystem) {
    synchronized (LOCK) {
      Map<String, String> hidden = replacedBy(config);
      if (!hidden.isEmpty()) {
        try {
          hidden.keySet().forEach(System::clearProperty);
          ConfigFactory.invalidateCaches();
          return createSystem.get();
        } finally {
          hidden.forEach(System::setProperty);
          ConfigFactory.invalidateCaches();
        }
      }
    }
    return createSystem.get();
  }

  /** Returns the indexed system properties whose setting is a list in the configuration. */
  private static Map<String, String> replacedBy(Config config) {
    Map<String, String> properties = new HashMap<>();
    for (String name : System.getProperties().stringPropertyNames()) {
      Matcher indexed = INDEXED.matcher(name);
      if (indexed.matches()
          && config.hasPath(indexed.group(1))
          && config.getValue(indexed.group(1)).valueType() == ConfigValueType.LIST) {
        properties.put(name, System.getProperty(name));
      }
    }
    return properties;
  }
}
