package io.actormesh.runtime.config;

import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.secrets.CredentialFileException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Translates a connection URI of libpq to a JDBC URL with the same meaning. A parameter without a
 * translation stays in the URL, where the state module compares it with those of the driver.
 *
 * <p>These forms differ from {@code psql}:
 *
 * <ul>
 *   <li>A parameter of the driver, such as {@code currentSchema}, is applied.
 *   <li>An unknown parameter that does not concern security causes only a warning. So do {@code
 *       load_balance_hosts}, {@code keepalives_idle} and the other TCP parameters.
 *   <li>{@code sslrootcert} with {@code sslmode=prefer} or {@code allow}, or without a mode, uses
 *       {@code verify-ca} instead of falling back to cleartext.
 *   <li>{@code ssl=true} with a root certificate uses {@code verify-full}.
 *   <li>{@code sslrootcert=system} uses the CAs of the JVM instead of those of OpenSSL.
 *   <li>An encrypted {@code sslkey} must be PKCS #8 in DER, or PKCS #12. It cannot be combined with
 *       {@code sslcrl}, a protocol version or {@code sslrootcert=system}.
 *   <li>A missing file in {@code sslrootcert} or {@code sslcrl} is an error.
 *   <li>A Unix-domain socket, {@code passfile}, {@code hostaddr} with {@code verify-full}, {@code
 *       sslsni=0}, a {@code sslcertmode} other than {@code allow}, OAuth, and a {@code
 *       target_session_attrs} that selects a standby are errors.
 *   <li>{@code PGSSLMODE} and the other {@code PG*} variables are not read.
 * </ul>
 */
final class LibpqUrl {

  /** The socket factory that implements the TLS parameters which the driver lacks. */
  private static final String TLS_FACTORY = "io.actormesh.state.LibpqSocketFactory";

  private static final List<String> FACTORY_PARAMETERS =
      List.of("sslcrl", "sslcrldir", "ssl_min_protocol_version", "ssl_max_protocol_version");

  private static final Map<String, String> DRIVER_NAMES =
      Map.of(
          "application_name", "ApplicationName",
          "connect_timeout", "connectTimeout",
          "channel_binding", "channelBinding",
          "require_auth", "requireAuth",
          "sslnegotiation", "sslNegotiation",
          "gssencmode", "gssEncMode",
          "krbsrvname", "kerberosServerName");

  /**
   * The parameter values that need no translation: a node's defaults, and values without an effect
   * over TCP.
   */
  private static final Map<String, String> IMPLIED =
      Map.of(
          "target_session_attrs", "any|read-write|primary",
          "load_balance_hosts", "disable",
          "client_encoding", "(?i)utf-?8|auto",
          "sslcompression", ".*",
          "sslsni", "1",
          "sslcertmode", "allow",
          "gssdelegation", "0",
          "requiressl", "0",
          "requirepeer", ".*");

  private static final Set<String> OPTIONAL_TLS = Set.of("allow", "prefer");

  private final Map<String, String> parameters = new LinkedHashMap<>();

  private LibpqUrl(String query) {
    for (String pair : query.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      if (parts.length == 2) {
        put(ServerUri.requireName(ServerUri.decode(parts[0])), ServerUri.decode(parts[1]));
      } else if (pair.equals("ssl")) {
        put("ssl", "true");
      } else if (!pair.isEmpty()) {
        throw ServerUri.malformed("a parameter has no value");
      }
    }
  }

  static DatabaseUrl translate(ServerUri uri) {
    LibpqUrl url = new LibpqUrl(uri.query());
    String user = url.take("user", uri.user());
    String password = url.take("password", uri.password());
    String database = url.take("dbname", ServerUri.decode(uri.path().replaceFirst("/", "")));
    url.translateTls();
    String location =
        "jdbc:postgresql://"
            + url.hosts(uri.hosts())
            + "/"
            + URLEncoder.encode(database, StandardCharsets.UTF_8);
    url.translateOthers();
    return new DatabaseUrl(location, user, password).withDefaults(url.parameters);
  }

  private void put(String name, String value) {
    if (name.equals("requiressl") && value.startsWith("1")) {
      parameters.put("sslmode", "require");
    } else if (IMPLIED.containsKey(name) && value.matches(IMPLIED.get(name))) {
      parameters.remove(name);
    } else {
      parameters.put(name, value);
    }
  }

  private String take(String name, String absent) {
    return Objects.requireNonNullElse(parameters.remove(name), absent);
  }

  private String hosts(String authority) {
    ServerUri.requireHosts(authority);
    List<String> hosts = new ArrayList<>();
    List<String> ports = new ArrayList<>();
    for (String each : authority.split(",", -1)) {
      int colon =
          each.lastIndexOf(':') > each.lastIndexOf(']') ? each.lastIndexOf(':') : each.length();
      hosts.add(ServerUri.decode(each.substring(0, colon)));
      ports.add(each.substring(Math.min(each.length(), colon + 1)));
    }
    String names = take("host", String.join(",", hosts));
    if (parameters.containsKey("hostaddr")
        && !names.isEmpty()
        && "verify-full".equals(parameters.get("sslmode"))) {
      throw new IllegalArgumentException(
          "hostaddr is not supported with sslmode=verify-full. Remove hostaddr, so that the host name is resolved");
    }
    return join(
        take("hostaddr", names).split(",", -1),
        take("port", String.join(",", ports)).split(",", -1));
  }

  private static String join(String[] hosts, String[] ports) {
    if (ports.length != 1 && ports.length != hosts.length) {
      throw ServerUri.malformed("the numbers of hosts and ports differ");
    }
    List<String> addresses = new ArrayList<>();
    for (int i = 0; i < hosts.length; i++) {
      String host = hosts[i];
      String port = ports[ports.length == 1 ? 0 : i];
      if (host.isEmpty() || host.startsWith("/") || host.startsWith("@")) {
        throw new IllegalArgumentException(
            "the URL selects a Unix-domain socket, which the JDBC driver does not support. Name the host, as in postgres://localhost/shop");
      }
      if (!host.matches("[\\w.-]+|\\[?[\\w:.%]+]?") || !port.matches("\\d{0,5}")) {
        throw ServerUri.malformed("a host or port is invalid");
      }
      boolean bareIpv6 = host.contains(":") && !host.startsWith("[");
      addresses.add((bareIpv6 ? "[" + host + "]" : host) + (port.isEmpty() ? "" : ":" + port));
    }
    return String.join(",", addresses);
  }

  private void translateTls() {
    boolean system = "system".equals(parameters.get("sslrootcert"));
    boolean named = parameters.containsKey("sslrootcert");
    boolean hasRoot =
        named || Files.exists(Path.of(System.getProperty("user.home"), ".postgresql", "root.crt"));
    if (parameters.remove("ssl", "true")) {
      // Where the driver can verify the host name, it has always done so for ssl=true.
      parameters.putIfAbsent(
          "sslmode", hasRoot || parameters.containsKey("sslfactory") ? "verify-full" : "require");
    }
    String mode = parameters.getOrDefault("sslmode", system ? "verify-full" : "prefer");
    if (system && !mode.equals("verify-full")) {
      throw new IllegalArgumentException(
          "sslrootcert=system trusts every public CA, so it requires sslmode=verify-full. Set that, or name the file of your CA");
    }
    // With a root certificate, libpq verifies the server in every mode that uses TLS.
    boolean verifies =
        (mode.equals("require") && hasRoot) || (OPTIONAL_TLS.contains(mode) && named);
    if (system || verifies) {
      parameters.put("sslmode", system ? mode : "verify-ca");
    }
    if (mode.equals("disable")) {
      parameters
          .keySet()
          .removeIf(
              name -> name.matches("ssl(rootcert|cert|key)") || FACTORY_PARAMETERS.contains(name));
    } else if (system
        || hasPlainPemKey()
        || FACTORY_PARAMETERS.stream().anyMatch(parameters::containsKey)) {
      parameters.putIfAbsent("sslfactory", TLS_FACTORY);
    }
  }

  /**
   * Returns whether the client's key has libpq's format, of which the driver reads only a subset.
   */
  private boolean hasPlainPemKey() {
    try {
      return parameters.containsKey("sslcert")
          && !parameters.containsKey("sslpassword")
          && CredentialFile.read(Path.of(parameters.getOrDefault("sslkey", "")))
              .content()
              .contains("PRIVATE KEY-----");
    } catch (CredentialFileException binaryOrMissing) {
      return false;
    }
  }

  private void translateOthers() {
    if (parameters.containsKey("target_session_attrs")) {
      throw new IllegalArgumentException(
          "target_session_attrs does not select the primary, to which a node must write. Remove it, or set it to read-write");
    }
    if (parameters.containsKey("fallback_application_name")) {
      parameters.putIfAbsent("application_name", take("fallback_application_name", ""));
    }
    if (parameters.containsKey("keepalives")) {
      parameters.put("tcpKeepAlive", String.valueOf(!take("keepalives", "").equals("0")));
    }
    // The server rejects "-c+name", so such a plus sign can only be the driver's form of a space.
    parameters.computeIfPresent(
        "options", (name, value) -> value.replaceAll("(?<=-c)\\+|\\+(?=-[c-])", " "));
    DRIVER_NAMES.forEach(
        (libpq, driver) -> {
          if (parameters.containsKey(libpq)) {
            parameters.put(driver, take(libpq, ""));
          }
        });
  }
}
