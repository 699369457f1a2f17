package io.actormesh.runtime.codec;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.UnknownSubclasses;
import io.actormesh.runtime.failure.FieldError;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An encoding or decoding error together with the path of the affected field. The path is built
 * while the stack unwinds, so it adds no overhead for valid messages.
 */
public final class FieldProblem extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int MAX_NAME_LENGTH = 64;
  private static final int MAX_REASON_LENGTH = 200;
  private static final int MAX_PATH_LENGTH = 400;
  private static final int MAX_PROBLEMS = 20;

  /** Matches a position in Jackson's messages, which names a setting that clients cannot change. */
  private static final Pattern JACKSON_LOCATION =
      Pattern.compile("\\[Source: [^;]{0,100}; line: (\\d+), column: (\\d+)]");

  /**
   * The character types to escape: control characters, format characters such as bidirectional
   * overrides, line and paragraph separators, and unpaired surrogates.
   */
  private static final Set<Integer> ESCAPED_TYPES =
      Set.of(
          (int) Character.CONTROL,
          (int) Character.FORMAT,
          (int) Character.LINE_SEPARATOR,
          (int) Character.PARAGRAPH_SEPARATOR,
          (int) Character.SURROGATE);

  private final CodecException.Problem kind;
  private final String problem;
  private String path = "";

  /** The problems of other fields of the same request. */
  private final transient List<FieldProblem> others = new ArrayList<>(0);

  /** Whether the rest of the input cannot be read. */
  private boolean malformed;

  /** Whether the description is known to contain no part of a value. */
  private boolean valueFree;

  public FieldProblem(CodecException.Problem kind, String problem) {
    super(problem, null, false, false);
    this.kind = kind;
    this.problem = problem;
  }

  public static FieldProblem unreadable(String problem) {
    return new FieldProblem(CodecException.Problem.NOT_READABLE, problem);
  }

  public static FieldProblem unwritable(String problem) {
    return new FieldProblem(CodecException.Problem.NOT_SERIALIZABLE, problem);
  }

  /**
   * Returns an instance of a known class that is equivalent to a value of an unknown one.
   *
   * @throws FieldProblem if there is none
   */
  public static Object requireKnownSubtype(Object value, Set<Class<?>> known, Class<?> expected) {
    return UnknownSubclasses.replace(value, known::contains)
        .orElseThrow(() -> unknownSubtype(value.getClass(), expected));
  }

  private static FieldProblem unknownSubtype(Class<?> actual, Class<?> expected) {
    FieldProblem problem = describeUnknownSubtype(actual, expected);
    problem.valueFree = true;
    return problem;
  }

  private static FieldProblem describeUnknownSubtype(Class<?> actual, Class<?> expected) {
    if (expected.isSealed() || !expected.isAssignableFrom(actual)) {
      return unwritable(
          actual.getSimpleName() + " is not a permitted subtype of " + expected.getSimpleName());
    }
    return unwritable(UnknownSubclasses.describe(actual, expected));
  }

  /** Converts an exception that a library or a user's record threw during decoding. */
  public static FieldProblem whileReading(Exception thrown) {
    if (thrown instanceof FieldProblem existing) {
      return existing;
    }
    FieldProblem problem = unreadable("malformed: " + reason(thrown));
    problem.malformed = true;
    return problem;
  }

  /** Converts an exception that a library or a user's record threw during encoding. */
  public static FieldProblem whileWriting(Exception thrown) {
    return thrown instanceof FieldProblem existing ? existing : unwritable(reason(thrown));
  }

  /** Converts an exception from a constructor, which may validate its arguments. */
  public static FieldProblem rejectedBy(CompositeShape shape, RuntimeException cause) {
    return unreadable("rejected by " + shape + ": " + reason(cause));
  }

  /** Returns a copy without the path and description, which can quote map keys and values. */
  public FieldProblem redacted() {
    return new FieldProblem(
        kind, valueFree ? problem : "invalid value (not shown, because JSON omits this field)");
  }

  /** Prepends the name of a record component to the path. */
  public FieldProblem inField(String component) {
    return prepend("." + component);
  }

  /** Prepends the index of a collection element to the path. */
  public FieldProblem atIndex(int index) {
    return prepend("[" + index + "]");
  }

  /** Prepends a map key to the path. */
  public FieldProblem atKey(String key) {
    return prepend("[" + quote(key) + "]");
  }

  @CanIgnoreReturnValue
  private FieldProblem prepend(String step) {
    path = step + path;
    others.forEach(other -> other.prepend(step));
    return this;
  }

  /** Adds this problem to an earlier one, if there is one, and returns the first. */
  public FieldProblem after(@Nullable FieldProblem first) {
    if (first == null) {
      return this;
    }
    first.others.add(this);
    first.others.addAll(others);
    first.malformed |= malformed;
    others.clear();
    return first;
  }

  /** Returns whether the search for further problems has to end. */
  public boolean isFinal() {
    return malformed || others.size() + 1 >= MAX_PROBLEMS;
  }

  /** Returns this problem and the others, except for one that concerns no field. */
  public List<FieldError> fieldErrors() {
    return Stream.concat(Stream.of(this), others.stream())
        .filter(each -> !each.path.isEmpty())
        .limit(MAX_PROBLEMS)
        .map(
            each ->
                new FieldError(
                    abbreviate(each.path.substring(each.path.startsWith(".") ? 1 : 0)),
                    each.problem))
        .toList();
  }

  public CodecException.Problem kind() {
    return kind;
  }

  /**
   * Returns the path, such as {@code .basket.lines[2].quantity}, or an empty string for the root
   * value.
   */
  public String path() {
    return path;
  }

  public String problem() {
    return problem;
  }

  public CodecException toCodecException() {
    String location =
        path.isEmpty() ? "root value" : path.startsWith(".") ? path.substring(1) : path;
    return new CodecException(kind, abbreviate(location) + ": " + problem);
  }

  /** Omits the middle of a long path, which would hide the problem that follows it. */
  private static String abbreviate(String path) {
    if (path.codePointCount(0, path.length()) <= MAX_PATH_LENGTH) {
      return path;
    }
    int kept = MAX_PATH_LENGTH / 4;
    return path.substring(0, path.offsetByCodePoints(0, kept))
        + "…"
        + path.substring(path.offsetByCodePoints(path.length(), -kept));
  }

  /**
   * Quotes an untrusted name for use in a message. The name is truncated and escaped as in a
   * normalized JSON path (RFC 9535), so it cannot close the quotes or inject a line break.
   */
  public static String quote(String name) {
    return "'" + sanitize(name) + "'";
  }

  /** Truncates and escapes an untrusted name like {@link #quote}, but does not add quotes. */
  public static String sanitize(String name) {
    StringBuilder result = new StringBuilder();
    name.codePoints().limit(MAX_NAME_LENGTH).forEach(character -> escape(character, result));
    return name.codePointCount(0, name.length()) > MAX_NAME_LENGTH
        ? result.append('…').toString()
        : result.toString();
  }

  private static void escape(int character, StringBuilder result) {
    if (character == '\'' || character == '\\') {
      result.append('\\').appendCodePoint(character);
    } else if (ESCAPED_TYPES.contains(Character.getType(character))) {
      for (char unit : Character.toChars(character)) {
        result.append(String.format(Locale.ROOT, "\\u%04x", (int) unit));
      }
    } else {
      result.appendCodePoint(character);
    }
  }

  /**
   * Returns the exception's message as a single truncated line, followed by the line and column of
   * the error if they are available.
   */
  static String reason(Exception thrown) {
    if (thrown instanceof JsonProcessingException malformed) {
      JsonLocation location = malformed.getLocation();
      String position =
          location == null || location.getLineNr() < 1
              ? ""
              : " (line " + location.getLineNr() + ", column " + location.getColumnNr() + ")";
      return oneLine(
              JACKSON_LOCATION
                  .matcher(malformed.getOriginalMessage())
                  .replaceAll("line $1, column $2"))
          + position;
    }
    return oneLine(
        thrown.getMessage() == null ? thrown.getClass().getSimpleName() : thrown.getMessage());
  }

  /** Returns a message without control characters, and truncates it if it is long. */
  public static String oneLine(String message) {
    String result = message.replaceAll("\\p{Cntrl}+", " ");
    return result.length() <= MAX_REASON_LENGTH
        ? result
        : result.substring(0, MAX_REASON_LENGTH) + "…";
  }
}
