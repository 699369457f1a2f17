package io.actormesh.runtime.replay;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads format 1 of the {@link RetryState}, which consists of marks in the text of a stored error.
 * The mark of a refused reuse also carries that refusal in the failure of a nested call. No other
 * class knows the marks.
 */
public final class RetryMarks {
  /** The time of the next attempt, in epoch milliseconds, that requests a reevaluation. */
  public static final long REEVALUATE_MILLIS = 1;

  private static final HexFormat HEX = HexFormat.of();

  private static final Pattern PREFIX =
      Pattern.compile("(\\[unstarted/1] )?(?:\\[not-before/1 (\\d{1,18})] )?");
  private static final Pattern CALL = Pattern.compile(" \\[(caused by|after) call ([0-9a-f]{8})]");
  private static final Pattern REUSE = Pattern.compile(" \\[reused/1 ([0-9a-f]{8}) ([0-9a-f]{8})]");
  private static final Pattern UNVERSIONED_MARK = Pattern.compile(" \\[request [0-9a-f]{8}]");

  /** An unversioned mark of a reuse, which counts only after this exact refusal. */
  private static final Pattern UNVERSIONED_REUSE =
      Pattern.compile(
          "(?:The step '(.{1,255}?)'|The idempotency key) was already used for a different message in this delivery\\. Use a different one for each call\\. \\[request ([0-9a-f]{8})]");

  private RetryMarks() {}

  /** Returns the state of a failure whose error has the marks. */
  public static RetryState stateOf(String error) {
    Matcher prefix = PREFIX.matcher(error);
    boolean marked = prefix.lookingAt();
    String notBefore = marked ? prefix.group(2) : null;
    return new RetryState(
        !marked || prefix.group(1) == null,
        RetryState.NO_TENURE,
        notBefore == null ? Instant.EPOCH : Instant.ofEpochMilli(Long.parseLong(notBefore)),
        "",
        false,
        0,
        callIn(error),
        reusesIn(error),
        false);
  }

  /** Returns the last call that an error names, because an earlier mark is part of a message. */
  private static @Nullable FailedCall callIn(String error) {
    MatchResult mark = CALL.matcher(error).results().reduce((first, second) -> second).orElse(null);
    if (mark == null) {
      return null;
    }
    int id = HexFormat.fromHexDigits(mark.group(2));
    return mark.group(1).equals("after")
        ? FailedCall.preceding(id)
        : FailedCall.causing(id, descriptionOf(error));
  }

  /** Returns the refused requests that an error marks. */
  public static List<RefusedReuse> reusesIn(String error) {
    List<RefusedReuse> found = new ArrayList<>();
    REUSE
        .matcher(error)
        .results()
        .forEach(
            mark ->
                found.add(
                    new RefusedReuse(
                        HexFormat.fromHexDigits(mark.group(1)),
                        HexFormat.fromHexDigits(mark.group(2)))));
    UNVERSIONED_REUSE
        .matcher(error)
        .results()
        .forEach(
            mark ->
                found.add(
                    new RefusedReuse(
                        unversionedStep(mark.group(1)), HexFormat.fromHexDigits(mark.group(2)))));
    return found;
  }

  /**
   * Returns the result of converting the unversioned mark of a request.
   *
   * @param name the step's name, or null if the call has an idempotency key instead
   */
  static RefusedReuse unversioned(@Nullable String name, String step, String content) {
    return new RefusedReuse(unversionedStep(name), DerivedIds.shortHash(step, content));
  }

  private static int unversionedStep(@Nullable String name) {
    return DerivedIds.shortHash(name == null ? "" : name);
  }

  /** Returns an error without its marks. */
  public static String descriptionOf(String error) {
    String text = PREFIX.matcher(error).replaceFirst("");
    for (Pattern mark : List.of(CALL, REUSE, UNVERSIONED_MARK)) {
      text = mark.matcher(text).replaceAll("");
    }
    return text;
  }

  /** Returns a description with the mark of a refused request. */
  static String withReuse(String description, RefusedReuse reuse) {
    return description
        + (" [reused/1 " + HEX.toHexDigits(reuse.step()))
        + (" " + HEX.toHexDigits(reuse.request()) + "]");
  }
}
