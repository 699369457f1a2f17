package io.actormesh.runtime.config;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of a URL of the form {@code scheme://user:password@hosts/database?query}. Only the user
 * and the password are decoded.
 *
 * @param path the database with its slash, or an empty string
 */
record ServerUri(
    String scheme, String user, String password, String hosts, String path, String query) {

  private static final Pattern PREFIX =
      Pattern.compile("((?:jdbc:)?(?:postgres|postgresql|mariadb|mysql))://");
  private static final Pattern LOCATION = Pattern.compile("([^/?@]*)(/[^?@]*)?(?:\\?(.*))?");
  private static final Pattern PARAMETER = Pattern.compile("\\?(\\w+)=");
  private static final Pattern MISPLACED = Pattern.compile("[&;]\\w+=");
  private static final String HOST = "(\\[[^\\]]+]|[^:,\\[\\]]*)(:\\d{1,5})?";
  private static final Pattern NAME = Pattern.compile("[\\w.-]{1,100}");

  static boolean isSupported(String text) {
    return PREFIX.matcher(text).lookingAt();
  }

  static ServerUri parse(String text) {
    int separator = text.indexOf("://");
    String scheme = text.substring(0, separator);
    String rest = text.substring(separator + "://".length());
    int at = endOfUserInfo(rest);
    String[] account = rest.substring(0, Math.max(0, at)).split(":", 2);
    Matcher location = LOCATION.matcher(rest.substring(at + 1));
    if (!location.matches()) {
      throw malformed("it has an unescaped @ or /");
    }
    requireSeparators(
        location.group(1) + Objects.toString(location.group(2), ""),
        Objects.toString(location.group(3), ""));
    return new ServerUri(
        scheme,
        decode(account[0]),
        account.length > 1 ? decode(account[1]) : "",
        location.group(1),
        location.group(2) == null ? "" : location.group(2),
        location.group(3) == null ? "" : location.group(3));
  }

  /**
   * Returns the index of the @ before the hosts, or -1. As in libpq, a password may contain a ?.
   */
  private static int endOfUserInfo(String rest) {
    String authority = rest.split("/", 2)[0];
    Matcher parameter = PARAMETER.matcher(authority);
    int at = authority.lastIndexOf('@', parameter.find() ? parameter.start() : authority.length());
    if (at < 0 && authority.contains("@")) {
      throw malformed("its @ may belong to a parameter or end the password");
    }
    return at;
  }

  /**
   * Fails if a parameter has become part of the database's name or of another parameter's value.
   */
  private static void requireSeparators(String location, String query) {
    if (MISPLACED.matcher(location).find()) {
      throw malformed("the first parameter must follow a ?");
    }
    if (PARAMETER
        .matcher(query)
        .results()
        .map(each -> each.group(1))
        .anyMatch(DatabaseUrl::isSecurityParameter)) {
      throw malformed("it has a second ? (expected: & before each further parameter)");
    }
  }

  boolean isLibpq() {
    return scheme.startsWith("postgres");
  }

  /** Returns the driver's own form, in which the credentials are no longer parameters. */
  DatabaseUrl toJdbc() {
    String driver = scheme.replace("jdbc:", "").replaceFirst("^postgres$", "postgresql");
    String location = "jdbc:" + driver + "://" + hosts + path;
    if (driver.equals("postgresql")) {
      requireHosts(hosts);
      // The driver would log such a URL with its parameters.
      if ((path.isEmpty() && !hosts.isEmpty()) || path.lastIndexOf('/') > 0) {
        throw malformed("the hosts must be followed by exactly one /");
      }
      var unused = decode(path);
    }
    Map<String, String> parameters = jdbcParameters(query, DatabaseUrl.isEncoded(location));
    List<String> others = new ArrayList<>(List.of(query.split("&", -1)));
    others.removeIf(pair -> pair.isEmpty() || pair.matches("(user|password)=.*"));
    return new DatabaseUrl(
        location + (others.isEmpty() ? "" : "?" + String.join("&", others)),
        parameters.getOrDefault("user", user),
        parameters.getOrDefault("password", password));
  }

  static void requireHosts(String hosts) {
    for (String host : hosts.split(",", -1)) {
      if (!host.matches(HOST)) {
        throw malformed("a host or port is invalid");
      }
    }
  }

  /** Returns the parameters as a driver reads them. The last of several values applies. */
  static Map<String, String> jdbcParameters(String query, boolean encoded) {
    Map<String, String> parameters = new LinkedHashMap<>();
    for (String pair : query.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      if (!pair.isEmpty()) {
        String value = parts.length > 1 ? parts[1] : "";
        // Only a flag has no value, so any other word is probably the rest of a password.
        if (parts.length == 1
            && parameters.containsKey("password")
            && !pair.matches("ssl|useSSL")) {
          throw malformed("a parameter after the password has no value");
        }
        parameters.put(requireName(parts[0]), encoded ? decode(value.replace('+', ' ')) : value);
      }
    }
    return parameters;
  }

  static String requireName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw malformed("a parameter has an invalid name");
    }
    return name;
  }

  /** Decodes percent escapes, and leaves plus signs unchanged. */
  static String decode(String text) {
    try {
      return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException quotesTheText) {
      throw malformed("a % is not followed by two hexadecimal digits");
    }
  }

  static IllegalArgumentException malformed(String reason) {
    return new IllegalArgumentException(
        "invalid database URL: "
            + reason
            + " (the value is not shown, because it may contain a password). Use the form"
            + " jdbc:postgresql://db:5432/shop or postgres://user:password@db:5432/shop, and"
            + " percent-encode special characters in the user name and password");
  }

  @Override
  public String toString() {
    return scheme;
  }
}
