package io.actormesh.grpc.schema;

import io.actormesh.runtime.contract.WireNames;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts Java names to protobuf identifiers, which are ASCII and start with a letter. */
final class Identifiers {
  private static final Pattern INVALID = Pattern.compile("[^A-Za-z0-9]+");
  private static final Pattern OUTER_UNDERSCORE = Pattern.compile("^_|_$");
  private static final Pattern HYPHEN_AND_LETTER = Pattern.compile("-([a-z])");

  private Identifiers() {}

  /** Returns a name such as {@code unit_price}. */
  static String snakeCase(String name) {
    String words = INVALID.matcher(WireNames.kebab(name)).replaceAll("_");
    return startWithLetter(OUTER_UNDERSCORE.matcher(words).replaceAll(""), "x");
  }

  /** Returns a name such as {@code CreditCard} for a class name or a name in snake case. */
  static String pascalCase(String name) {
    return startWithLetter(
        INVALID.splitAsStream(name).map(Identifiers::capitalize).collect(Collectors.joining()),
        "X");
  }

  /**
   * Converts the name of a service or operation, such as {@code add-item}, to {@code AddItem}. A
   * hyphen that no letter follows becomes an underscore, so that distinct names stay distinct.
   */
  static String ofWireName(String name) {
    return capitalize(camelCase(name).replace('-', '_'));
  }

  /** Converts {@code credit-card} to {@code creditCard}. */
  static String camelCase(String kebab) {
    return HYPHEN_AND_LETTER.matcher(kebab).replaceAll(match -> capitalize(match.group(1)));
  }

  /** Returns the form in which protoc and code generators compare names for conflicts. */
  static String folded(String identifier) {
    return identifier.replace("_", "").toLowerCase(Locale.ROOT);
  }

  /** Returns the values that occur more than once. */
  static Set<String> duplicates(Stream<String> values) {
    Set<String> seen = new HashSet<>();
    return values.filter(value -> !seen.add(value)).collect(Collectors.toSet());
  }

  private static String capitalize(String word) {
    return word.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1);
  }

  private static String startWithLetter(String name, String letter) {
    return name.isEmpty() || Character.isDigit(name.charAt(0)) ? letter + name : name;
  }
}
