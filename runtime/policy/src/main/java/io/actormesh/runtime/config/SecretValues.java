package io.actormesh.runtime.config;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigValue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Removes secrets from messages about settings.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class SecretValues {

  static final String HIDDEN = "(not shown)";

  /** The settings that hold a secret, and the sections and siblings that may get it by mistake. */
  private static final Pattern PATH =
      Pattern.compile(
          ".*\\.(secret|jwks|token|password|url|sha256|environment|auth|jwt|api-keys|admin|cluster|state|consul"
              + "|[a-z-]+-file|api-keys\\.(file|keys(\\.[^.]+)?)|tracing\\.headers(\\..+)?"
              + "|(request|response)-headers(\\.(set|add)(\\..+)?)?)");

  private static final Pattern URL_START = Pattern.compile("//|jdbc:");

  /**
   * Everything from the first to the last quoted token, unless that is a single punctuation mark.
   */
  private static final Pattern QUOTATION =
      Pattern.compile("(?s)(?<!\\w)'(?!\\p{Punct}'(\\W|$)).*'(?!\\w)");

  private static final Pattern CONCATENATED = Pattern.compile("(?s)(?<=non-object-or-list), .*");

  private SecretValues() {}

  /** Returns the problem without the value of a setting that may hold a secret. */
  static String conceal(String path, @Nullable ConfigValue value, String problem) {
    if (value == null || !PATH.matcher(path).matches()) {
      return problem;
    }
    String concealed = problem.replace(" " + ParseResult.render(value) + " ", " " + HIDDEN + " ");
    if (value instanceof ConfigList list) {
      for (ConfigValue element : list) {
        concealed = conceal(path, element, concealed);
      }
    }
    return concealed;
  }

  /** Returns the message of a parser's exception, without the text that it quotes from the file. */
  public static String messageOf(ConfigException e) {
    String message = String.valueOf(e.getMessage());
    if (e instanceof ConfigException.Parse && e.origin() != null) {
      return QUOTATION.matcher(message).replaceAll(HIDDEN);
    }
    return CONCATENATED.matcher(message).replaceFirst("");
  }

  /** Returns a URL, or text that may be one, without its user information and parameters. */
  public static String redactUrl(String url) {
    Matcher start = URL_START.matcher(url);
    if (!start.find()) {
      return url;
    }
    String rest = url.substring(start.end());
    String location = rest.split("[?;]", 2)[0];
    int at = rest.lastIndexOf('@');
    // Such an @ either ends a password that contains a ?, or is part of a parameter.
    String visible =
        at >= location.length() ? "***" : (at < 0 ? "" : "***@") + location.substring(at + 1);
    return url.substring(0, start.end())
        + visible
        + (at < location.length() && location.length() < rest.length() ? "?***" : "");
  }
}
