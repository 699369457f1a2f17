package io.actormesh.runtime.node.assembly;

import static java.util.Objects.requireNonNullElse;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.actormesh.runtime.config.ExternalServices;
import io.actormesh.runtime.node.parts.IngressPort;
import io.actormesh.runtime.node.parts.NodeParts;
import io.actormesh.runtime.node.plan.NodePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the routes, the access rules, the sites' certificates, the policies and the static
 * endpoints of a new configuration to a running node. A configuration is applied completely or not
 * at all, because a new route may depend on a setting that protects it.
 */
final class RouteReload {

  private static final Logger LOG = LoggerFactory.getLogger(RouteReload.class);
  private static final String EXTERNAL = "actormesh.external";
  private static final String SERVICES = "actormesh.services";
  private static final List<String> RELOADABLE =
      List.of(
          "actormesh.ingress.proxy",
          "actormesh.ingress.access",
          "actormesh.ingress.cors",
          "actormesh.ingress.tls.certificates",
          SERVICES,
          EXTERNAL);

  private final NodeParts node;

  RouteReload(NodeParts node) {
    this.node = node;
  }

  /**
   * Returns whether the plan was applied. A failure is logged, and is a warning until the next
   * success.
   */
  boolean run(Supplier<NodePlan> source) {
    try {
      NodePlan next = source.get();
      ExternalServices external = next.features().external();
      List<String> fixed = new ArrayList<>(changedKeys(next.application()));
      node.externals()
          .requiringRestart(external)
          .forEach(
              name -> fixed.add(EXTERNAL + "." + name + " (other than its list of endpoints)"));
      if (!fixed.isEmpty()) {
        return fail(
            "These settings change only with a restart: "
                + String.join(", ", fixed)
                + ". Restore them, or restart the node.");
      }
      IngressPort ingress =
          node.ports()
              .ingress()
              .orElseThrow(() -> new IllegalStateException("The node has no HTTP port."));
      node.externals()
          .reload(
              external,
              () -> node.plan().policies().reload(next.policies(), () -> ingress.reload(next)));
      node.ports().reloadFailure = null;
      next.warnings().forEach(warning -> LOG.warn("{}", warning));
      LOG.info(
          "Reloaded the configuration (proxy routes: {})",
          next.settings().ingress().proxy().size());
      return true;
    } catch (RuntimeException e) {
      return fail(requireNonNullElse(e.getMessage(), e.toString()));
    }
  }

  private boolean fail(String cause) {
    String text =
        "Failed to reload the configuration, so the previous routes remain in use. " + cause;
    LOG.error("{}", text);
    node.ports().reloadFailure = text.replaceAll("\\s*\\R\\s*", " ");
    return false;
  }

  private Set<String> changedKeys(Config next) {
    Map<String, Object> before = fixedValues(node.plan().application());
    Map<String, Object> after = fixedValues(next);
    return Stream.concat(before.keySet().stream(), after.keySet().stream())
        .filter(key -> !Objects.equals(before.get(key), after.get(key)))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private Map<String, Object> fixedValues(Config all) {
    Config fixed = all.withOnlyPath("actormesh").withFallback(all.withOnlyPath("pekko"));
    for (String path : RELOADABLE) {
      fixed = fixed.withoutPath(path);
    }
    // The node has sized its links and its ingress for the policies of its contracts.
    for (String service : node.plan().contracts().keySet()) {
      fixed = fixed.withFallback(all.withOnlyPath(SERVICES + "." + ConfigUtil.joinPath(service)));
    }
    return fixed
        .withFallback(all.withOnlyPath(SERVICES + ".default"))
        .withFallback(all.withOnlyPath(EXTERNAL + ".default"))
        .entrySet()
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().unwrapped()));
  }
}
