package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds programmatic settings that have no effect because they are outside the {@code actormesh}
 * section.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class StraySettings {

  private static final String ROOT = "actormesh";
  private static final String SERVICES = "services";

  /** The maximum edit distance of a typo. A larger distance would match unrelated names. */
  private static final int MAX_TYPO_DISTANCE = 2;

  private static final List<String> PROTECTIVE =
      List.of("ingress.auth", "ingress.access", "ingress.tls", "cluster.tls", "admin.token-file");

  private StraySettings() {}

  /**
   * Returns a finding for each top-level section that appears to be misspelled or misplaced.
   *
   * @param settings the settings that the application passes to the node
   * @param application the complete configuration, including {@code settings}
   */
  public static List<Finding> check(Config settings, Config application) {
    ConfigObject known = application.getConfig(ROOT).root();
    List<Finding> findings = new ArrayList<>();
    for (String name : new TreeSet<>(settings.root().keySet())) {
      String origin =
          ValueOrigin.describe(Objects.requireNonNull(settings.root().get(name)).origin(), name);
      if (isMistyped(name)) {
        findings.add(Finding.error(name, origin, "unknown section", "Did you mean " + ROOT + "?"));
      } else if (PROTECTIVE.stream().anyMatch(path -> isMisplaced(name, path, application))
          || (name.equals(SERVICES) && hasMisplacedAccess(application))) {
        findings.add(
            Finding.error(
                name,
                origin,
                "this section enables protection, but is outside actormesh",
                "Did you mean " + ROOT + "." + name + "?"));
      } else if (known.containsKey(name)) {
        String suggestion = "Did you mean " + ROOT + "." + name + "?";
        findings.add(
            Finding.warning(
                name,
                origin,
                "this section is ignored because it is outside actormesh",
                suggestion));
      }
    }
    return findings;
  }

  /** Ignores a section that is also set in its proper place, for example through a substitution. */
  private static boolean isMisplaced(String name, String path, Config application) {
    return path.startsWith(name + ".")
        && application.hasPath(path)
        && ValueOrigin.isReference(application.getValue(ROOT + "." + path))
        && !hasOtherKeys(application.getValue(path), application.getValue(ROOT + "." + path));
  }

  /** Returns whether a service has access rules in {@code services}, but none in the mesh's. */
  private static boolean hasMisplacedAccess(Config application) {
    return application.hasPath(SERVICES)
        && application.getValue(SERVICES) instanceof ConfigObject services
        && services.keySet().stream()
            .map(service -> ConfigUtil.joinPath(SERVICES, service, "access", "rules"))
            .anyMatch(
                path ->
                    application.hasPath(path)
                        && (!application.hasPath(ROOT + "." + path)
                            || ValueOrigin.isReference(application.getValue(ROOT + "." + path))));
  }

  /** Returns whether a section has keys that the mesh lacks, and so belongs to the application. */
  private static boolean hasOtherKeys(ConfigValue value, ConfigValue proper) {
    return value instanceof ConfigObject section
        && proper instanceof ConfigObject known
        && !known.keySet().containsAll(section.keySet());
  }

  private static boolean isMistyped(String name) {
    return !name.equals(ROOT) && NearestKey.distance(name, ROOT) <= MAX_TYPO_DISTANCE;
  }
}
