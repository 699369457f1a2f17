package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * The values of the {@code context} settings. They describe the application's code, so they are not
 * part of the policies, which can change at runtime.
 *
 * @param nodeExplicit whether only bindings count, unless a service has its own setting
 * @param services the same for each service with its own setting
 * @hidden
 */
@ApiStatus.Internal
public record ContextModes(boolean nodeExplicit, Map<String, Boolean> services) {
  private static final String KEY = "context";
  private static final Map<String, Boolean> EXPLICIT =
      new TreeMap<>(Map.of("ambient", false, "explicit", true));

  /** Reads the settings from a configuration that the node validates. */
  public static ContextModes of(Config config) {
    return config.hasPath("actormesh." + KEY)
        ? read(StrictConfig.of(Edition.resolved(config), "actormesh", new Findings()))
        : new ContextModes(false, Map.of());
  }

  static ContextModes read(StrictConfig root) {
    Map<String, Boolean> services = new HashMap<>();
    StrictConfig hosted = root.section("node").section("hosted");
    for (String service : hosted.names()) {
      StrictConfig section = hosted.section(service);
      section.declare(KEY);
      if (section.has(KEY)) {
        services.put(service, section.choice(KEY, EXPLICIT));
      }
    }
    return new ContextModes(root.choice(KEY, EXPLICIT), Map.copyOf(services));
  }

  /** Returns whether only bindings count for a caller, which need not be a service. */
  public boolean isExplicit(String caller) {
    return services.getOrDefault(caller, nodeExplicit);
  }

  public boolean areAllExplicit() {
    return nodeExplicit && !services.containsValue(false);
  }
}
