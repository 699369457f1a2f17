package io.actormesh.state;

import io.actormesh.runtime.config.DatabaseUrl;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.NearestKey;
import io.actormesh.state.sql.Database;
import java.sql.Driver;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the parameters of a JDBC URL that its driver would ignore without a message. */
final class UrlParameters {

  private static final String KEY = "actormesh.state.url";

  /** The parameters that load a class, which may read further parameters. */
  private static final Set<String> PLUGINS =
      Set.of(
          "sslfactory",
          "socketFactory",
          "authenticationPluginClassName",
          "credentialType",
          "tlsSocketType");

  /** The names that a driver accepts without listing them. */
  private static final Map<Database, List<String>> ALIASES =
      Map.of(
          Database.POSTGRESQL, List.of("host", "port", "dbname"),
          Database.MARIADB,
              List.of(
                  "useSsl",
                  "trustServerCertificate",
                  "disableSslHostnameVerification",
                  "enabledSslProtocolSuites",
                  "clientCertificateKeyStoreUrl",
                  "clientCertificateKeyStorePassword",
                  "clientCertificateKeyStoreType",
                  "trustCertificateKeyStoreUrl",
                  "trustCertificateKeyStorePassword",
                  "trustCertificateKeyStoreType",
                  "nullCatalogMeansCurrent",
                  "databaseTerm"));

  private final Map<String, String> parameters;
  private final Map<String, List<String>> known;
  private final List<Finding> findings = new ArrayList<>();

  private UrlParameters(
      Database database, Map<String, String> parameters, DriverPropertyInfo[] properties) {
    this.parameters = parameters;
    this.known =
        database == Database.MARIADB
            ? new TreeMap<>(String.CASE_INSENSITIVE_ORDER)
            : new TreeMap<>();
    for (DriverPropertyInfo property : properties) {
      known.put(property.name, property.choices == null ? List.of() : List.of(property.choices));
    }
    ALIASES.getOrDefault(database, List.of()).forEach(name -> known.put(name, List.of()));
    if (LibpqSocketFactory.class.getName().equals(parameters.get("sslfactory"))) {
      LibpqSocketFactory.PARAMETERS.forEach(name -> known.put(name, List.of()));
    }
  }

  /** Returns an error for each unusable security parameter, and a warning for any other. */
  static List<Finding> check(Database database, String url, Driver driver) {
    Map<String, String> parameters = DatabaseUrl.parameters(url);
    // MySQL's driver accepts aliases that it does not list.
    if (parameters.isEmpty() || database == Database.MYSQL) {
      return List.of();
    }
    try {
      // The driver fails on the values that this class is to report, so it gets none.
      DriverPropertyInfo[] properties =
          driver.getPropertyInfo(url.split("\\?", 2)[0], new Properties());
      UrlParameters check = new UrlParameters(database, parameters, properties);
      parameters.forEach(check::checkParameter);
      if (database == Database.POSTGRESQL) {
        check.checkPostgresTls();
      } else if (database == Database.MARIADB) {
        check.checkMariaDbTls();
      }
      return check.findings;
    } catch (SQLException malformed) {
      return List.of(
          Finding.error(KEY, "", "the driver cannot parse the URL", "Check its hosts and ports"));
    }
  }

  private void checkParameter(String name, String value) {
    List<String> choices = known.get(name);
    if (choices == null) {
      reportUnknown(name);
    } else if (name.equals("ssl")) {
      requireChoice(name, value.isEmpty() ? "true" : value, List.of("true", "false"));
    } else if (DatabaseUrl.isSecurityParameter(name) && !choices.isEmpty()) {
      Stream.of(value.split(",", -1)).forEach(each -> requireChoice(name, each.strip(), choices));
    } else if (value.isBlank()
        && name.matches("(?i)sslmode|sslrootcert|sslcrl(dir)?|ssl_m.*|serverSslCert")) {
      error(
          "the parameter " + name + " is empty",
          "Set it, or check the variable that it comes from");
    }
  }

  private void reportUnknown(String name) {
    String problem = "the JDBC driver does not support the parameter " + name;
    String fix =
        NearestKey.of(name, known.keySet())
            .map(nearest -> "Did you mean " + nearest + "?")
            .orElse(
                DatabaseUrl.isSecurityParameter(name)
                    ? "Use the driver's parameter instead, such as "
                        + (known.containsKey("sslmode") ? "sslmode" : "sslMode")
                        + "=verify-full for TLS"
                    : "Remove it");
    boolean hasPlugin =
        PLUGINS.stream()
            .map(parameters::get)
            .anyMatch(
                type ->
                    type != null
                        && !type.startsWith("io.actormesh.")
                        && !type.startsWith("org.postgresql."));
    if (hasPlugin
        ? DatabaseUrl.resemblesSecurityParameter(name)
        : DatabaseUrl.isSecurityParameter(name)) {
      error(
          problem + ", so its protection would not apply",
          name.equals("passfile") ? "Use actormesh.state.password-file" : fix);
    } else {
      findings.add(
          Finding.warning(
              KEY,
              "",
              problem + (hasPlugin ? ", so only its plugin can use it" : ", which has no effect"),
              hasPlugin ? "" : fix));
    }
  }

  private void requireChoice(String name, String value, List<String> choices) {
    if (choices.stream().noneMatch(value::equalsIgnoreCase)) {
      error(
          "the parameter "
              + name
              + " has an invalid value (expected: one of "
              + String.join(", ", choices)
              + ")",
          "");
    }
  }

  private void checkPostgresTls() {
    boolean ssl = parameters.containsKey("ssl") && !parameters.get("ssl").equalsIgnoreCase("false");
    String mode =
        parameters.getOrDefault("sslmode", ssl ? "verify-full" : "prefer").toLowerCase(Locale.ROOT);
    boolean hasOwnTrust = parameters.containsKey("sslfactory") && !known.containsKey("sslcrl");
    if (findings.stream().noneMatch(each -> each.severity() == Finding.Severity.ERROR)) {
      for (String name : List.of("sslrootcert", "sslcrl", "sslcrldir")) {
        if (parameters.containsKey(name)
            && !mode.matches("verify-.*|disable")
            && !hasOwnTrust
            && !parameters.containsKey("service")) {
          error(
              "the parameter "
                  + name
                  + " has no effect, because sslmode="
                  + mode
                  + " does not verify the server",
              "Add sslmode=verify-full, or sslmode=verify-ca if the certificate does not name the host");
        }
      }
      if ("system".equals(parameters.get("sslrootcert")) && !parameters.containsKey("sslfactory")) {
        error(
            "sslrootcert=system names a file in a jdbc: URL",
            "Use the form postgres://host/database?sslrootcert=system");
      } else if (mode.startsWith("verify-") || known.containsKey("sslcrl")) {
        checkFiles(hasOwnTrust);
      }
    }
  }

  /** Reads the files now, because the database may be down while the node starts. */
  private void checkFiles(boolean hasOwnTrust) {
    if (!hasOwnTrust && !parameters.containsKey("service")) {
      Properties properties = new Properties();
      properties.putAll(parameters);
      properties.putIfAbsent("sslmode", parameters.containsKey("ssl") ? "verify-full" : "prefer");
      LibpqSocketFactory.problemOf(properties, known.containsKey("sslcrl"))
          .ifPresent(problem -> error(problem, ""));
    }
  }

  private void checkMariaDbTls() {
    Map<String, String> named = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    named.putAll(parameters);
    boolean verifies =
        named.containsKey("useSsl")
            || named.getOrDefault("sslMode", "").matches("(?i)verify.*|true|1");
    if (!named
        .getOrDefault("sslMode", "disable")
        .matches("(?i)disable|trust|verify[-_](ca|full)|true|false|0|1")) {
      error(
          "the parameter sslMode has an invalid value (expected: one of disable, trust, verify-ca, verify-full)",
          "");
    } else if (named.containsKey("serverSslCert") && !verifies) {
      error(
          "the parameter serverSslCert has no effect, because sslMode does not verify the server",
          "Add sslMode=verify-full");
    }
  }

  private void error(String problem, String fix) {
    findings.add(Finding.error(KEY, "", problem, fix));
  }
}
