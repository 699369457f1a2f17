package io.actormesh.gateway;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import io.actormesh.runtime.config.Finding;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the lists of rules that a later assignment replaces. HOCON drops such a list while it
 * parses a file, so this class looks for the lines that open one in the file's text, and checks
 * that each of them has contributed to the result.
 */
final class DiscardedLists {

  /** Matches a string or a comment, a bracket, or the {@code +=} operator. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "\"\"\"(?s:.*?)\"{3,}|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|(?:#|//).*|\\$\\{[^}]*}|\\+=|[\\[\\]{}]");

  private final Config effective;
  private final Set<String> effectiveLines = new HashSet<>();

  /** Creates the check for the resolved result of all files. */
  DiscardedLists(Config effective) {
    this.effective = effective;
    effective.entrySet().forEach(entry -> effectiveLines.addAll(elementLines(entry.getValue())));
  }

  /** Returns a finding for each list of objects in a file that has no effect. */
  List<Finding> check(String file, String text) {
    List<Finding> findings = new ArrayList<>();
    Deque<String> open = new ArrayDeque<>();
    String previous = "";
    int line = 1;
    int counted = 0;
    for (Matcher token = TOKEN.matcher(text); token.find(); ) {
      String symbol = token.group();
      boolean firstElement = symbol.equals("{") && (previous.equals("[") || previous.equals("+="));
      if (firstElement && Collections.frequency(open, "]") == (previous.equals("[") ? 1 : 0)) {
        line += (int) text.substring(counted, token.start()).chars().filter(c -> c == '\n').count();
        counted = token.start();
        if (!effectiveLines.contains(file + ":" + line)) {
          describe(file, line, text.substring(0, token.end()) + "}" + String.join("", open))
              .ifPresent(findings::add);
        }
      }
      switch (symbol) {
        case "{" -> open.push("}");
        case "[" -> open.push("]");
        case "}", "]" -> open.poll();
        default -> {
          // Other tokens do not change the nesting.
        }
      }
      previous = symbol.startsWith("#") || symbol.startsWith("//") ? previous : symbol;
    }
    return findings;
  }

  /**
   * Describes a discarded list, unless it is a list of endpoints, which files commonly override.
   *
   * @param head the file up to the list's first element, in which the list is still in effect
   */
  private Optional<Finding> describe(String file, int line, String head) {
    // Includes and substitutions cannot be resolved in a fragment, and the key does not depend on
    // them.
    String fragment =
        head.replaceAll("(?m)^[ \\t]*include\\b.*", "")
            .replaceAll("\\$\\{[^}]*}(?=\\s*[\\[{])", "");
    Config parsed =
        ConfigFactory.parseString(fragment)
            .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
    return keyOf(parsed.root(), line, List.of())
        .filter(key -> !key.endsWith("endpoints"))
        .map(
            key ->
                Finding.warning(
                    key,
                    file + ":" + line,
                    "this list has no effect, because " + replacement(key) + " replaces it",
                    "Merge the two lists, or append to the first one with +="));
  }

  private static Optional<String> keyOf(ConfigValue value, int line, List<String> path) {
    if (value instanceof ConfigList list) {
      boolean found = list.stream().anyMatch(element -> element.origin().lineNumber() == line);
      return found ? Optional.of(ConfigUtil.joinPath(path)) : Optional.empty();
    }
    try {
      return value instanceof ConfigObject object
          ? object.entrySet().stream()
              .flatMap(
                  entry ->
                      keyOf(
                          entry.getValue(),
                          line,
                          Stream.concat(path.stream(), Stream.of(entry.getKey())).toList())
                          .stream())
              .findFirst()
          : Optional.empty();
    } catch (ConfigException.NotResolved unresolved) {
      return Optional.empty();
    }
  }

  private String replacement(String key) {
    if (!effective.hasPath(key) || effective.getValue(key).origin().filename() == null) {
      return "a later assignment";
    }
    return "the assignment at " + location(effective.getValue(key));
  }

  private static List<String> elementLines(ConfigValue value) {
    return value instanceof ConfigList list
        ? list.stream().map(DiscardedLists::location).toList()
        : List.of();
  }

  private static String location(ConfigValue value) {
    return value.origin().filename() + ":" + value.origin().lineNumber();
  }
}
