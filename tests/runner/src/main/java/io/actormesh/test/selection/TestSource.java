package io.actormesh.test.selection;

import static java.util.stream.Collectors.toSet;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The source file of a test class or of a test's helper. It is read with regular expressions, which
 * rely on the layout that the formatter enforces.
 *
 * @param module the module's artifact ID without {@code actormesh-}
 * @param folder the module's directory, relative to the repository's root
 * @param path the file, relative to the repository's root
 * @param name the qualified name of the class
 */
public record TestSource(String module, String folder, String path, String name, String text) {

  /** The simple names that Surefire includes by default. */
  public static final Pattern TEST_NAME = Pattern.compile("Test[^$]*|[^$]*(Test|Tests|TestCase)");

  private static final String TAG = "@(?:[\\w.]+\\.|Arch)?Tag\\(\"([^\"]*)\"\\)";
  private static final Pattern CLASS_TAG = Pattern.compile("(?m)^" + TAG);
  private static final Pattern ANY_TAG = Pattern.compile("(?m)^ *" + TAG);
  private static final Pattern NEEDS = Pattern.compile("(?m)^@Needs\\(([^)]*)\\)");
  private static final Pattern QUOTED = Pattern.compile("\"(\\w+)\"");
  private static final Pattern SUPERCLASS =
      Pattern.compile("(?m)^[a-z ]*class \\w+ extends (\\w+)");
  private static final Pattern COMMENT = Pattern.compile("(?m)^ *(/?\\*|//).*");
  private static final Pattern TYPE = Pattern.compile("(?<![\\w.])((?:[a-z]\\w*+\\.)*+[A-Z]\\w*)");

  /** Returns the name for reports and recorded durations, such as {@code router/SubsettingTest}. */
  public String label() {
    return module + "/" + simpleName();
  }

  /** Returns the tags of the class and of its methods, without the inherited ones. */
  public Set<String> tags() {
    return find(ANY_TAG, text).collect(toSet());
  }

  /** Returns the programs that the class declares with {@code @Needs}. */
  public Set<String> programs() {
    return find(NEEDS, text).flatMap(values -> find(QUOTED, values)).collect(toSet());
  }

  Set<String> classTags() {
    return find(CLASS_TAG, text).collect(toSet());
  }

  boolean isTest() {
    return path.startsWith(folder + "/src/test/") && TEST_NAME.matcher(simpleName()).matches();
  }

  /** Returns whether the label, the qualified name or the path contains a match. */
  boolean matches(Pattern pattern) {
    return Stream.of(label(), name, path).anyMatch(pattern.asPredicate());
  }

  /** Returns the qualified name of the superclass, assuming that it is in the same package. */
  Stream<String> superclass() {
    return find(SUPERCLASS, text).map(this::qualify);
  }

  /** Returns the qualified names that the code may refer to. Many of them name no class. */
  Stream<String> references() {
    return find(TYPE, COMMENT.matcher(text).replaceAll("")).distinct().map(this::qualify);
  }

  private String qualify(String type) {
    return type.contains(".") ? type : name.substring(0, name.lastIndexOf('.') + 1) + type;
  }

  private String simpleName() {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  private static Stream<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1));
  }
}
