package io.actormesh.runtime.config;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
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

  private static final Map<String, String> JDBC_SCHEMES =
      Map.of(
          "postgres",
          "postgresql",
          "postgresql",
          "postgresql",
          "mariadb",
          "mariadb",
          "mysql",
          "mysql");

  /** The URI format that hosting providers use, with an optional {@code jdbc:} prefix. */
  private static final Pattern URI =
      Pattern.compile(
          "(?:jdbc:)?(?<scheme>postgres|postgresql|mariadb|mysql)://"
              + "(?:(?<user>[^:@/?]*)(?::(?<password>[^/?]*))?@)?"
              + "(?<rest>[^@/?]+(?:/[^@?]*)?(?:\\?.*)?)");

  private static final Pattern JDBC = Pattern.compile("jdbc:[a-z0-9]+:.+");
  private static final Pattern SCHEME = Pattern.compile("(jdbc:)?[a-z0-9]+:(//)?");

  /** Parses a JDBC URL or a URI such as {@code postgres://user:password@host/database}. */
  public static Optional<DatabaseUrl> parse(String text) {
    if (text.chars().anyMatch(Character::isWhitespace)) {
      return Optional.empty();
    }
    Matcher uri = URI.matcher(text);
    if (uri.matches()) {
      try {
        String jdbcUrl =
            "jdbc:" + JDBC_SCHEMES.get(uri.group("scheme")) + "://" + uri.group("rest");
        return Optional.of(new DatabaseUrl(jdbcUrl, decode(uri, "user"), decode(uri, "password")));
      } catch (IllegalArgumentException malformedEscape) {
        return Optional.empty();
      }
    }
    // An @ in a URL that did not match the URI pattern indicates a password with unescaped
    // characters. Such a URL is rejected because the driver would log the password.
    boolean unescaped = text.contains("://") && text.split(";", 2)[0].contains("@");
    return JDBC.matcher(text).matches() && !unescaped
        ? Optional.of(new DatabaseUrl(text, "", ""))
        : Optional.empty();
  }

  private static String decode(Matcher uri, String group) {
    String text = uri.group(group);
    // URLDecoder converts a plus sign to a space, which is correct only for form data.
    return text == null ? "" : URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
  }

  /**
   * Removes potential credentials from a JDBC URL: its parameters and the user information before
   * an {@code @}.
   */
  static String redact(String url) {
    String location = url.split("[?;]", 2)[0];
    int at = location.lastIndexOf('@');
    Matcher scheme = SCHEME.matcher(location);
    return at < 0
        ? location
        : (scheme.lookingAt() ? scheme.group() : "") + location.substring(at + 1);
  }

  @Override
  public String toString() {
    return redact(jdbcUrl);
  }
}
