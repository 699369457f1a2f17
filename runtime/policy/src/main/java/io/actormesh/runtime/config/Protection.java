package io.actormesh.runtime.config;

import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.secrets.CredentialFileException;
import io.actormesh.runtime.secrets.ReloadingFile;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the settings that enable protection. An empty value usually comes from an unset variable,
 * so it is an error. The value {@code none} disables the protection deliberately.
 */
final class Protection {

  private static final String NONE = "none";

  /** A reference to a variable that nothing has expanded, or a comment. Anyone could guess it. */
  private static final Pattern NOT_A_SECRET =
      Pattern.compile("(?s)\\$\\{.*}|\\$\\(.*\\)|\\$[A-Z_]+|%\\w+%|\\{\\{.*}}|#+(\\s.*)?");

  private Protection() {}

  /**
   * Reads a setting, and returns empty if it is absent, invalid or {@code none}.
   *
   * @param alternatives the keys that provide the same protection, with which this one may be empty
   */
  static Optional<String> read(
      StrictConfig section, String key, TextRule rule, String... alternatives) {
    section.declare(key);
    if (!section.isSet(key) || isNone(section, key)) {
      return Optional.empty();
    }
    if (section.isEmpty(key)) {
      if (Stream.of(alternatives).noneMatch(other -> hasValue(section, other))) {
        rejectEmpty(section, key);
      }
      return Optional.empty();
    }
    if (rule.secret() && isGuessable(section.text(key).orElse(""))) {
      section.reject(
          key,
          "the value is a comment or an unexpanded variable (expected: the secret)",
          "Set it to the secret. In HOCON, write a substitution without quotes");
      return Optional.empty();
    }
    String value = section.string(key, rule);
    return section.isValid(key) ? Optional.of(value) : Optional.empty();
  }

  /** Reads a setting like {@link #read}, but also accepts a list. A string is a single value. */
  static List<String> readAll(
      StrictConfig section, String key, TextRule rule, String... alternatives) {
    boolean isList =
        section.isSet(key)
            && section.has(key)
            && section.text(key).isEmpty()
            && !section.isEmpty(key);
    return isList
        ? section.stringList(key, rule)
        : read(section, key, rule, alternatives).stream().toList();
  }

  /** Reads a setting that names a file. */
  static Optional<Path> file(StrictConfig section, String key, String... alternatives) {
    return read(section, key, TextRule.PATH, alternatives).map(Path::of);
  }

  /** Reads a credential file, and reports an error for its setting if it is unusable. */
  static <T> Optional<T> content(
      StrictConfig section, String key, Path file, ReloadingFile.Parser<T> parser, String fix) {
    try {
      return Optional.of(parser.parse(CredentialFile.read(file)));
    } catch (CredentialFileException e) {
      section.reject(key, e.problem(), fix);
      return Optional.empty();
    }
  }

  static boolean isGuessable(String secret) {
    return NOT_A_SECRET.matcher(secret.strip()).matches();
  }

  private static void rejectEmpty(StrictConfig section, String key) {
    section.reject(
        key,
        "the value is empty, which would disable this protection",
        "Set it, or check the variable that it comes from. To disable the protection, remove the"
            + " setting or set it to none");
  }

  /** Reports the keys that the user has set for a protection that is not enabled. */
  static void rejectUnused(
      StrictConfig section, Collection<String> keys, String problem, String fix) {
    keys.stream()
        .filter(key -> hasValue(section, key) && section.isValid(key))
        .forEach(key -> section.reject(key, problem, fix));
  }

  static boolean isNone(StrictConfig section, String key) {
    return section.text(key).filter(NONE::equals).isPresent();
  }

  /** Returns whether the user has given a key a value that is neither empty nor {@code none}. */
  static boolean hasValue(StrictConfig section, String key) {
    return section.isSet(key) && !section.isEmpty(key) && !isNone(section, key);
  }
}
