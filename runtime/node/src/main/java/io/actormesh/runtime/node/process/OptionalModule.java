package io.actormesh.runtime.node.process;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.ValueOrigin;

/**
 * The modules that an application can omit to avoid running an HTTP server and depending on its
 * libraries.
 */
public enum OptionalModule {
  INGRESS("actormesh-ingress", "io.actormesh.runtime.ingress.server.Ingress"),
  ADMIN("actormesh-admin", "io.actormesh.runtime.admin.AdminServer");

  private static final String HTTP_PORT = "actormesh.ingress.port";
  private static final String ADMIN_HOST = "actormesh.admin.bind-host";

  private final String artifact;
  private final boolean present;

  OptionalModule(String artifact, String type) {
    this.artifact = artifact;
    String file = type.replace('.', '/') + ".class";
    this.present = getClass().getClassLoader().getResource(file) != null;
  }

  public String artifact() {
    return artifact;
  }

  public boolean isPresent() {
    return present;
  }

  /**
   * Returns the configuration with overrides for the modules that are not on the class path.
   * Without the ingress module, the default HTTP port is unset. Without the admin module, the admin
   * bind address is set to loopback.
   */
  public static Config adjustDefaults(Config application) {
    Config adjusted = application;
    if (!INGRESS.present && ValueOrigin.isReference(application.getValue(HTTP_PORT))) {
      adjusted = adjusted.withValue(HTTP_PORT, ConfigValueFactory.fromAnyRef(""));
    }
    if (!ADMIN.present) {
      // The admin port is never opened without its module. Use a loopback address, so that
      // validation does not require a certificate or a token for that port.
      adjusted = adjusted.withValue(ADMIN_HOST, ConfigValueFactory.fromAnyRef("127.0.0.1"));
    }
    return adjusted;
  }

  /** Adds an error for each setting that requires a module that is not on the class path. */
  public static void check(NodeSettings settings, Findings findings) {
    if (!INGRESS.present && settings.ingress().port().isPresent()) {
      findings.add(
          Finding.error(
              HTTP_PORT,
              "",
              "the HTTP ingress requires the missing module " + INGRESS.artifact,
              "Add the module to the dependencies, or unset this port and MESH_HTTP_PORT"));
    }
    if (!ADMIN.present && settings.cluster().usesLookup()) {
      findings.add(
          Finding.error(
              "actormesh.discovery.method",
              "",
              "node discovery uses the admin port, which requires the missing module "
                  + ADMIN.artifact,
              "Add the module to the dependencies, or list the nodes in cluster.seeds"));
    }
  }
}
