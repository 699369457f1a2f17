package io.actormesh.runtime.node.feature;

import com.typesafe.config.Config;
import io.actormesh.membership.pekko.PekkoDefaults;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.ingress.application.ApplicationRoutes;
import io.actormesh.runtime.node.process.OptionalModule;
import java.util.Map;
import java.util.TreeMap;

/** Validates the configuration of a node that has Pekko HTTP routes. */
final class HttpRoutesFindings {

  private static final String SERVER = "pekko.http.server";
  private static final String SERVER_PARSING = SERVER + ".parsing.";
  private static final String PARSING = "pekko.http.parsing";

  /** The equivalents of Pekko's server and parser settings under {@code actormesh.ingress}. */
  private static final Map<String, String> EQUIVALENTS =
      Map.of(
          "request-timeout", "request-timeout",
          "idle-timeout", "idle-timeout",
          "max-connections", "max-connections",
          "default-http-port", "port",
          "enable-http2", "http2",
          "max-content-length", "max-body",
          "max-uri-length", "max-uri",
          "max-header-count", "max-headers",
          "max-header-value-length", "max-header-bytes");

  private HttpRoutesFindings() {}

  static void check(NodeSettings settings, Config application, Findings findings) {
    if (!OptionalModule.INGRESS.isPresent()) {
      findings.add(
          Finding.error(
              "MeshNodeBuilder.routes",
              "",
              "Pekko HTTP routes require the missing module " + OptionalModule.INGRESS.artifact(),
              "Add the module to the dependencies"));
    } else if (settings.ingress().port().isPresent()) {
      warnAboutIgnoredSettings(application, SERVER, findings);
      warnAboutIgnoredSettings(application, PARSING, findings);
    }
  }

  /** Warns about settings that only Pekko's own HTTP server reads. */
  private static void warnAboutIgnoredSettings(Config config, String root, Findings findings) {
    if (!config.hasPath(root)) {
      return;
    }
    Config defaults = PekkoDefaults.section(config, root).atPath(root);
    Map<String, String> fixes = new TreeMap<>();
    for (var entry : config.getConfig(root).entrySet()) {
      String path = root + "." + entry.getKey();
      String equivalent = EQUIVALENTS.get(path.substring(path.lastIndexOf('.') + 1));
      // Directives read most parser settings themselves, for example to parse multipart bodies.
      boolean parser = root.equals(PARSING) || path.startsWith(SERVER_PARSING);
      boolean changed =
          !defaults.hasPath(path) || !defaults.getValue(path).equals(entry.getValue());
      if (changed
          && !path.equals(ApplicationRoutes.TRANSPARENT_HEAD)
          && (equivalent != null || !parser)) {
        fixes.put(
            path,
            equivalent == null
                ? "Configure the ingress under actormesh.ingress"
                : "Set actormesh.ingress." + equivalent + " instead");
      }
    }
    fixes.forEach(
        (path, fix) ->
            findings.add(
                Finding.warning(
                    path, "", "this setting does not apply to routes on the ingress port", fix)));
  }
}
