package io.actormesh.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueType;
import io.actormesh.runtime.config.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the lists that a later assignment replaces. The HOCON library drops such a list while it
 * parses a file, so this class follows the assignments in the text of files that are known to be
 * valid. Not thread-safe.
 */
final class DiscardedLists {

  /** Matches a string, a comment, a substitution, a symbol, or a word. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "\"\"\"(?s:.*?)\"{3,}|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|(?:#|//).*|\\$\\{[^}]*}|\\+=|[\\[\\]{}=:,\\n]"
              + "|(?:[^\\s\"#$/\\[\\]{}=:,+\\uFEFF]++|/(?!/)|\\+(?!=))++");

  private static final Set<String> VALUE_ENDS = Set.of(",", "\n", "}", "]", "");
  private static final Set<String> KEY_ENDS = Set.of("=", ":", "+=", "{", "");

  private final Config effective;
  private final List<Finding> findings = new ArrayList<>();

  /** The first assignment that contributes to each non-empty list. */
  private final NavigableMap<String, Assignment> lists = new TreeMap<>();

  private int elements;

  /** A non-empty list, and whether it contains objects such as rules. */
  private record Assignment(Path file, int line, boolean objects) {}

  private DiscardedLists(Config effective) {
    this.effective = effective;
  }

  /**
   * Returns a finding for each list that its own file replaces, and for each list of rules that
   * another file replaces. Other lists of an included file are defaults that may be overridden.
   *
   * @param effective the resolved result of the file
   */
  static List<Finding> check(Path file, Config effective) throws IOException {
    DiscardedLists check = new DiscardedLists(effective);
    check.new FileScanner(file).fields("");
    return check.findings;
  }

  /** Reports the lists at and below a key, which an assignment replaces. */
  private void replace(String key, Path file, int line) {
    Map<String, Assignment> replaced = new TreeMap<>(lists.subMap(key + '.', key + '/'));
    Optional.ofNullable(lists.get(key)).ifPresent(own -> replaced.put(key, own));
    replaced.forEach(
        (path, earlier) -> {
          lists.remove(path);
          boolean inElement = path.indexOf('#', key.length()) >= 0;
          if (!inElement
              && (earlier.file.equals(file) || (earlier.objects && !path.endsWith(".endpoints")))) {
            findings.add(
                Finding.warning(
                    path.replaceAll("#\\d+", "[]"),
                    earlier.file + ":" + earlier.line,
                    "this list has no effect, because the assignment at "
                        + file
                        + ":"
                        + line
                        + " replaces it",
                    "Merge the two lists, or append to the first one with +="));
          }
        });
  }

  /** The position in one file. */
  private final class FileScanner {
    private final Path file;
    private final Deque<String> tokens = new ArrayDeque<>();
    private int line = 1;

    FileScanner(Path file) throws IOException {
      this.file = file;
      TOKEN
          .matcher(new String(Files.readAllBytes(file), UTF_8))
          .results()
          .map(MatchResult::group)
          .filter(token -> !token.startsWith("#") && !token.startsWith("//"))
          .forEach(tokens::add);
    }

    private String peek() {
      return requireNonNullElse(tokens.peek(), "");
    }

    @CanIgnoreReturnValue
    private String next() {
      String token = requireNonNullElse(tokens.poll(), "");
      line += (int) token.chars().filter(c -> c == '\n').count();
      return token;
    }

    private void skip(String... symbols) {
      while (List.of(symbols).contains(peek())) {
        next();
      }
    }

    /** Scans the fields of an object, up to its closing brace. */
    void fields(String prefix) throws IOException {
      for (skip(",", "\n", "{"); !peek().isEmpty() && !peek().equals("}"); skip(",", "\n")) {
        boolean include = peek().equals("include");
        int start = line;
        StringBuilder text = new StringBuilder();
        while (!(include ? VALUE_ENDS : KEY_ENDS).contains(peek())) {
          text.append(next());
        }
        if (include) {
          include(text.toString(), prefix);
        } else {
          boolean appends = !peek().equals("{") && next().equals("+=");
          skip("\n");
          value(prefix + canonical(text.toString()), appends, start);
        }
      }
      next();
    }

    private void include(String statement, String prefix) throws IOException {
      if (statement.contains("url(") || statement.contains("classpath(")) {
        return;
      }
      String name = statement.replaceFirst("[^\"]*\"(.*)\".*", "$1");
      for (String suffix : List.of("", ".json", ".conf")) {
        Path included =
            statement.contains("file(")
                ? Path.of(name + suffix)
                : file.resolveSibling(name + suffix);
        if (Files.isRegularFile(included) && !name.endsWith(".properties")) {
          new FileScanner(included).fields(prefix);
        }
      }
    }

    /** Scans a value, which may be a concatenation. */
    private void value(String key, boolean appends, int start) throws IOException {
      boolean replaces = false;
      boolean keeps = appends;
      Boolean objects = appends ? Boolean.valueOf(peek().equals("{")) : null;
      while (!VALUE_ENDS.contains(peek())) {
        String token = next();
        Boolean part = null;
        if (token.equals("{")) {
          fields(appends ? key + '#' + elements++ + '.' : key + '.');
        } else if (token.startsWith("${")) {
          String target = canonical(token.replaceAll("^\\$\\{\\??|}$", ""));
          keeps |= key.equals(target) || key.endsWith('.' + target);
          boolean present = effective.hasPath(target);
          replaces |=
              present
                  && !token.startsWith("${?")
                  && effective.getValue(target).valueType() != ConfigValueType.OBJECT;
          if (present && effective.getValue(target) instanceof List<?> list && !list.isEmpty()) {
            part = list.get(0) instanceof ConfigObject;
          }
        } else {
          replaces = true;
          part = token.equals("[") ? elements(key) : null;
        }
        objects = objects == null ? part : objects;
      }
      if (replaces && !keeps) {
        replace(key, file, start);
      }
      if (objects != null) {
        lists.putIfAbsent(key, new Assignment(file, start, objects));
      }
    }

    /** Scans a list, and returns whether it starts with an object, or null if it is empty. */
    private @Nullable Boolean elements(String key) throws IOException {
      skip("\n");
      Boolean objects =
          peek().equals("]")
              ? null
              : Boolean.valueOf(peek().equals("{") || peek().startsWith("${"));
      for (; !peek().isEmpty() && !peek().equals("]"); skip(",", "\n")) {
        value(key + '#' + elements++, false, line);
      }
      next();
      return objects;
    }
  }

  private static String canonical(String path) {
    return ConfigUtil.joinPath(ConfigUtil.splitPath(path.strip()));
  }
}
