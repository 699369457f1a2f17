package io.actormesh.runtime.config;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * A JDBC URL and the credentials that were part of the configured URL.
 *
 * @param user the user name, or an empty string if the URL had none
 * @param password the password, or an empty string if the URL had none
 * @hidden
 */
@ApiStatus.Internal
public record DatabaseUrl(String jdbcUrl, String user, String password) {

  private static final Pattern JDBC = Pattern.compile("jdbc:[a-z0-9]+:.+");
  private static final Pattern SCHEME = Pattern.compile("(jdbc:)?[a-z0-9]+:(//)?");
  private static final Pattern FIRST_PARAMETER = Pattern.compile("[?;&][\\w.]+=");
  private static final Pattern WITH_QUERY = Pattern.compile("jdbc:(postgresql|mariadb|mysql):.*");

  private static final Pattern SECURITY_WORD =
      Pattern.compile(
          ".*(ssl|tls|gss|krb|kerberos|scram|auth(?!or)|cert|binding|passw|passfile|crypt|trust|keystore).*");

  private static final List<String> SECURITY_NAMES =
      List.of(
          "sslmode",
          "sslrootcert",
          "sslcert",
          "sslkey",
          "sslcrl",
          "channelbinding",
          "requireauth",
          "requiressl",
          "gssencmode",
          "password");

  private static final int MAX_TYPO_DISTANCE = 2;

  /**
   * Parses a JDBC URL or a URI such as {@code postgres://user:password@host/database}.
   *
   * @throws IllegalArgumentException with a message that contains no part of a password
   */
  public static DatabaseUrl parse(String text) {
    if (text.chars().anyMatch(Character::isWhitespace)) {
      throw ServerUri.malformed("it contains whitespace");
    }
    if (ServerUri.isSupported(text)) {
      ServerUri uri = ServerUri.parse(text);
      return uri.isLibpq() ? LibpqUrl.translate(uri) : uri.toJdbc();
    }
    // An @ indicates a password with unescaped characters, which the driver would log.
    if (!JDBC.matcher(text).matches()
        || (text.contains("://") && text.split(";", 2)[0].contains("@"))) {
      throw ServerUri.malformed("it has an unknown form");
    }
    return new DatabaseUrl(text, "", "");
  }

  /** Returns whether the name of a parameter suggests that it protects the connection. */
  public static boolean isSecurityParameter(String name) {
    return SECURITY_WORD.matcher(letters(name)).matches() || resemblesSecurityParameter(name);
  }

  /** Returns whether a name differs from that of a common security parameter by at most a typo. */
  public static boolean resemblesSecurityParameter(String name) {
    return SECURITY_NAMES.stream()
        .anyMatch(known -> NearestKey.distance(known, letters(name)) <= MAX_TYPO_DISTANCE);
  }

  private static String letters(String name) {
    return name.replaceAll("[_-]", "").toLowerCase(Locale.ROOT);
  }

  /** Returns the decoded parameters of a JDBC URL for PostgreSQL, MariaDB or MySQL. */
  public static Map<String, String> parameters(String jdbcUrl) {
    int query = jdbcUrl.indexOf('?');
    return query < 0 || !WITH_QUERY.matcher(jdbcUrl).matches()
        ? new LinkedHashMap<>()
        : ServerUri.jdbcParameters(jdbcUrl.substring(query + 1), isEncoded(jdbcUrl));
  }

  /** MariaDB's driver does not decode its URL. */
  static boolean isEncoded(String jdbcUrl) {
    return !jdbcUrl.startsWith("jdbc:mariadb:");
  }

  /** Returns a copy with the parameters that the URL does not have yet. */
  public DatabaseUrl withDefaults(Map<String, String> defaults) {
    // Spring also passes the URLs of applications whose database no node uses.
    if (defaults.isEmpty()) {
      return this;
    }
    StringBuilder url = new StringBuilder(jdbcUrl);
    boolean hasQuery = WITH_QUERY.matcher(jdbcUrl).matches();
    Map<String, String> present = parameters(jdbcUrl);
    defaults.forEach(
        (name, value) -> {
          if (!present.containsKey(name)) {
            url.append(!hasQuery ? ';' : url.indexOf("?") < 0 ? '?' : '&')
                .append(name)
                .append('=')
                .append(
                    hasQuery && isEncoded(jdbcUrl)
                        ? URLEncoder.encode(value, StandardCharsets.UTF_8).replace("%2F", "/")
                        : value);
          }
        });
    return new DatabaseUrl(url.toString(), user, password);
  }

  /**
   * Removes potential credentials from a JDBC URL: its parameters and the user information before
   * an {@code @}.
   */
  public static String redact(String url) {
    Matcher parameter = FIRST_PARAMETER.matcher(url);
    String location = parameter.find() ? url.substring(0, parameter.start()) : url;
    int at = location.lastIndexOf('@');
    Matcher scheme = SCHEME.matcher(location);
    String prefix = at >= 0 && scheme.lookingAt() ? scheme.group() : "";
    return prefix + location.substring(at + 1).split("[?;]", 2)[0];
  }

  @Override
  public String toString() {
    return redact(jdbcUrl);
  }
}
