package io.actormesh.runtime.config;

import static java.util.Map.Entry.comparingByValue;

import com.typesafe.config.Config;
import io.actormesh.runtime.memory.DefaultLimits;
import io.actormesh.runtime.secrets.CredentialFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus;

/**
 * Checks that individually valid settings work together and on this machine. The findings are
 * reported at startup together with the other configuration errors.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class SettingsCheck {

  private final NodeSettings settings;
  private final List<Finding> findings = new ArrayList<>();

  private SettingsCheck(NodeSettings settings) {
    this.settings = settings;
  }

  /**
   * Returns errors for settings that cannot work, and warnings for questionable ones.
   *
   * @param settings the node's settings
   * @param deadlines the deadlines of all callable operations, keyed by {@code service/operation}
   */
  public static List<Finding> check(NodeSettings settings, Map<String, Duration> deadlines) {
    SettingsCheck check = new SettingsCheck(settings);
    check.checkTimeoutOrder(deadlines);
    check.checkDrainFitsGracePeriod();
    check.checkSeedsReachable();
    check.checkConnectionLimit();
    check.checkTlsFilesReadable();
    check.checkProdRecommendations();
    check.checkMetricLabelCollisions();
    return List.copyOf(check.findings);
  }

  /**
   * Returns an error if the discovery method is neither built in nor configured in Pekko Discovery.
   *
   * @param application the complete configuration, including Pekko's settings
   */
  public static List<Finding> checkDiscovery(NodeSettings settings, Config application) {
    String method = settings.cluster().discovery().method();
    boolean builtIn = Set.of("dns", "consul", "kubernetes").contains(method);
    String key = "pekko.discovery." + method + ".class";
    if (!settings.cluster().usesLookup() || builtIn || application.hasPath(key)) {
      return List.of();
    }
    return List.of(
        Finding.error(
            "actormesh.discovery.method",
            "configuration",
            "unknown discovery method "
                + method
                + ": it is not built in, and "
                + key
                + " is not set",
            "Set it to self, seeds, dns, consul or kubernetes, or configure the method in Pekko"
                + " Discovery"));
  }

  /**
   * Returns an error for each name in {@code node.services} or {@code node.hosted} that is not one
   * of the application's services.
   */
  public static List<Finding> checkHostedServices(NodeSettings settings, Set<String> application) {
    NodeSettings.Node node = settings.node();
    List<Finding> unknown = new ArrayList<>();
    unknown.addAll(
        unknownServices("actormesh.node.services", node.services().names(), application));
    unknown.addAll(unknownServices("actormesh.node.hosted", node.hosted().keySet(), application));
    return unknown;
  }

  private static List<Finding> unknownServices(
      String key, Set<String> names, Set<String> application) {
    return new TreeSet<>(names)
        .stream()
            .filter(name -> !application.contains(name))
            .map(name -> unknownService(key, name, application))
            .toList();
  }

  private static Finding unknownService(String key, String name, Set<String> application) {
    String fix =
        NearestKey.of(name, application)
            .map(suggestion -> "Did you mean " + suggestion + "?")
            .orElseGet(
                () ->
                    "Use one of the application's services: "
                        + String.join(", ", new TreeSet<>(application)));
    return Finding.error(key, "", "unknown service " + name, fix);
  }

  private void checkTimeoutOrder(Map<String, Duration> deadlines) {
    NodeSettings.Ingress ingress = settings.ingress();
    if (ingress.port().isEmpty()) {
      return;
    }
    Map<String, Duration> all = new TreeMap<>(deadlines);
    all.put("actormesh.ingress.max-deadline", ingress.maxDeadline());
    Map.Entry<String, Duration> longest = Collections.max(all.entrySet(), comparingByValue());
    Duration deadline = longest.getValue();
    Duration requestTimeout = ingress.requestTimeout(deadline);
    if (deadline.compareTo(requestTimeout) >= 0) {
      warn(
          "actormesh.ingress.request-timeout",
          "the request timeout ("
              + UnitFormat.format(requestTimeout)
              + ") is not longer than the deadline of "
              + longest.getKey()
              + " ("
              + UnitFormat.format(deadline)
              + "), so the HTTP server times out before the call can report why it failed",
          "Set it to more than the deadline, or leave it empty to derive it automatically");
    }
    if (requestTimeout.compareTo(ingress.idleTimeout()) >= 0) {
      warn(
          "actormesh.ingress.idle-timeout",
          "the idle timeout ("
              + UnitFormat.format(ingress.idleTimeout())
              + ") is not longer than the request timeout ("
              + UnitFormat.format(requestTimeout)
              + "), so idle connections stay open longer than configured",
          "Set it to more than " + UnitFormat.format(requestTimeout));
    }
  }

  private void checkDrainFitsGracePeriod() {
    NodeSettings.Drain drain = settings.drain();
    Duration maxDrainTime =
        settings
            .cluster()
            .registry()
            .confirmTimeout()
            .plus(drain.quietPeriod())
            .plus(drain.timeout());
    if (maxDrainTime.compareTo(drain.gracePeriod()) >= 0) {
      warn(
          "actormesh.drain.patience",
          "draining can take up to "
              + UnitFormat.format(maxDrainTime)
              + ", but the platform kills the process after "
              + UnitFormat.format(drain.gracePeriod())
              + " (actormesh.drain.grace-period)",
          "Reduce it, or increase both actormesh.drain.grace-period and the platform's grace"
              + " period (terminationGracePeriodSeconds in Kubernetes) to more than "
              + UnitFormat.format(maxDrainTime));
    }
  }

  private void checkSeedsReachable() {
    boolean loopback = HostNames.isLoopback(settings.node().host());
    settings.cluster().seeds().stream()
        .filter(seed -> loopback != HostNames.isLoopback(seed.host()))
        .forEach(
            seed ->
                warn(
                    "actormesh.cluster.host",
                    "this node's host is "
                        + settings.node().host()
                        + " and a seed node is "
                        + seed
                        + ", but only one of them is a loopback address, so they cannot connect"
                        + " in both directions",
                    "Set actormesh.cluster.host (MESH_HOST) to an address that the seed node can"
                        + " reach"));
  }

  private void checkConnectionLimit() {
    NodeSettings.Ingress ingress = settings.ingress();
    int maxInFlight =
        ingress.maxInFlight() == DefaultLimits.AUTO
            ? DefaultLimits.MIN_CALLS
            : ingress.maxInFlight();
    if (ingress.port().isPresent() && ingress.maxConnections() < maxInFlight) {
      warn(
          "actormesh.ingress.max-connections",
          "max-connections ("
              + ingress.maxConnections()
              + ") is less than max-in-flight ("
              + maxInFlight
              + "), so connections are closed before the request limit is reached",
          "Set it well above max-in-flight");
    }
  }

  private void checkTlsFilesReadable() {
    NodeSettings.Tls tls = settings.tls();
    tls.key().ifPresent(file -> checkReadable("actormesh.cluster.tls.key-file", file));
    tls.certificate()
        .ifPresent(file -> checkReadable("actormesh.cluster.tls.certificate-file", file));
    tls.authorities()
        .ifPresent(file -> checkReadable("actormesh.cluster.tls.authority-file", file));
  }

  private void checkReadable(String key, Path file) {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      String problem =
          "the file " + CredentialFile.describe(file) + " does not exist or is not readable";
      findings.add(Finding.error(key, "", problem, "Set it to the path of a PEM file"));
    }
  }

  private void checkProdRecommendations() {
    if (settings.profile() != NodeSettings.Profile.PROD) {
      return;
    }
    if (settings.node().version().equals("0.0.0")) {
      warn(
          "actormesh.node.version",
          "the application version is not set",
          "Set actormesh.node.version (MESH_VERSION)");
    }
  }

  /**
   * Warns about labels whose names collide in metrics. Prometheus label names allow only letters,
   * digits and underscores, so all other characters are replaced.
   */
  private void checkMetricLabelCollisions() {
    Map<String, String> labels = new TreeMap<>();
    for (String label : new TreeSet<>(settings.node().labels().keySet())) {
      String first = labels.putIfAbsent(label.replaceAll("[^a-zA-Z0-9_]", "_"), label);
      if (first != null) {
        warn(
            "actormesh.node.labels",
            "the labels "
                + first
                + " and "
                + label
                + " map to the same metric label, so metrics show only one of their values",
            "Rename one of them");
      }
    }
  }

  private void warn(String path, String problem, String fix) {
    findings.add(Finding.warning(path, "", problem, fix));
  }
}
