package io.actormesh.runtime.config;

import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * A validation rule for a string setting.
 *
 * @param expected a noun phrase that describes the valid values; it follows "expected:" in error
 *     messages
 * @param matches the predicate that valid values satisfy
 * @param secret whether an invalid value must be left out of error messages
 * @hidden
 */
@ApiStatus.Internal
public record TextRule(String expected, Predicate<String> matches, boolean secret) {

  /** The name of a node, service, operation, zone or similar. */
  public static final TextRule NAME =
      of(
          "a name of at most 128 letters, digits, '.', '_' and '-' that starts and ends with a"
              + " letter or digit",
          "[A-Za-z0-9]([A-Za-z0-9._-]{0,126}[A-Za-z0-9])?");

  /** The name of a label, which may have a prefix as in {@code app.kubernetes.io/name}. */
  public static final TextRule LABEL =
      of(
          "a label name of at most 317 letters, digits, '.', '_', '-' and '/' that starts and"
              + " ends with a letter or digit",
          "[A-Za-z0-9]([A-Za-z0-9._/-]{0,315}[A-Za-z0-9])?");

  /** The value of a label, which may be empty. */
  public static final TextRule LABEL_VALUE =
      of("a single-line string of at most 256 characters", "[^\\p{Cntrl}]{0,256}");

  /** A non-empty, single-line string. */
  public static final TextRule LINE =
      of("a single-line string of 1 to 256 characters", "[^\\p{Cntrl}]{1,256}");

  /** A host name or IP address to connect to or to bind. */
  static final TextRule HOST =
      new TextRule("a host name or IP address without a port", HostNames::isHost);

  /** The address of a seed node. */
  static final TextRule SEED =
      new TextRule(
          "host:port with a port from 1 to 65535", text -> HostNames.address(text).isPresent());

  /** The name of a cluster. */
  static final TextRule CLUSTER =
      of(
          "a name of at most 64 letters, digits and '-' that does not start with '-'",
          "[A-Za-z0-9][A-Za-z0-9-]{0,63}");

  /** The name of an environment variable. */
  static final TextRule VARIABLE_NAME =
      of("an environment variable name", "[A-Za-z_][A-Za-z0-9_]{0,255}");

  /** The name of an HTTP header in a policy or setting. */
  public static final TextRule HEADER =
      of("an HTTP header name of at most 64 characters", "[A-Za-z0-9!#$%&'*+.^_`|~-]{1,64}");

  /** The base URL of the API in the OpenAPI document. */
  static final TextRule SERVER =
      of(
          "an absolute path, or an http or https URL",
          "(https?://[^/\\s?#]+)?/[^\\s?#]*|https?://[^/\\s?#]+");

  /** A file system path. */
  static final TextRule PATH =
      new TextRule(
          "a file system path",
          text -> text.matches("[^\\p{Cntrl}]+") && !text.contains("-----BEGIN"));

  /** An application version in a format that Pekko can compare. */
  static final TextRule VERSION =
      new TextRule("a version number such as 1.4.2 or 1.4.2-RC1", Versions::isValid);

  /** Creates a rule for a setting that is not a secret. */
  public TextRule(String expected, Predicate<String> matches) {
    this(expected, matches, false);
  }

  /** Returns a copy of this rule for a setting whose value must never be printed. */
  TextRule asSecret() {
    return new TextRule(expected, matches, true);
  }

  /** Creates a rule from a regular expression, which must match the entire string. */
  public static TextRule of(String expected, String regex) {
    Pattern pattern = Pattern.compile(regex);
    return new TextRule(expected, text -> pattern.matcher(text).matches());
  }

  public boolean accepts(String text) {
    return matches.test(text);
  }
}
