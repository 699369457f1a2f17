package io.actormesh.meshctl;

import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that all commands accept. */
final class CommonOptions {

  /** The output format. */
  enum Format {
    table,
    json
  }

  @Option(
      names = {"-h", "--help"},
      scope = ScopeType.INHERIT,
      usageHelp = true,
      description = "Shows this help message and exits.")
  @SuppressWarnings("unused") // picocli reads this field reflectively.
  private boolean help;

  @Option(
      names = {"-a", "--address"},
      scope = ScopeType.INHERIT,
      paramLabel = "<host:port>",
      description = {
        "The admin port of any node, or a comma-separated list that is tried in order.",
        "Default: $MESHCTL_ADDRESS, then 'address' in the config file, then localhost:7626."
      })
  String address = "";

  @Option(
      names = "--token",
      scope = ScopeType.INHERIT,
      paramLabel = "<token>",
      description = {
        "The bearer token for the admin API. Other users of this machine can see this option in"
            + " the process list.",
        "Default: $MESHCTL_TOKEN, then 'token' in the config file, then the token of $MESH_SECRET or $MESH_SECRET_FILE."
      })
  String token = "";

  @Option(
      names = "--ca",
      scope = ScopeType.INHERIT,
      paramLabel = "<pem>",
      description = {
        "A PEM file with the CA certificates to trust for https:// addresses.",
        "Default: $MESHCTL_CA, then 'ca' in the config file, then Java's default trust store."
      })
  String ca = "";

  @Option(
      names = "--config",
      scope = ScopeType.INHERIT,
      paramLabel = "<file>",
      description = {
        "The config file, a properties file with the keys 'address', 'token' and 'ca'.",
        "Default: $MESHCTL_CONFIG, then the following file if it exists:",
        "~/.config/actormesh/meshctl.properties."
      })
  String config = "";

  @Option(
      names = {"-o", "--output"},
      scope = ScopeType.INHERIT,
      paramLabel = "<format>",
      defaultValue = "table",
      description =
          "The output format: ${COMPLETION-CANDIDATES}. Use json in scripts. Default: table.")
  Format output = Format.table;
}
