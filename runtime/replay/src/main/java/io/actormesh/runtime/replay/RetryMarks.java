package io.actormesh.runtime.replay;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts between a {@link RetryState} and format 1 of the retry state, which consists of marks in
 * the text of an error. Rows that were stored in that format have them, and nodes that know only
 * that format send and expect them. No other class knows the marks.
 */
public final class RetryMarks {
  /** The time of the next attempt, in epoch milliseconds, that requests a reevaluation. */
  public static final long REEVALUATE_MILLIS = 1;

  /** The error of an attempt without failures that is a request. */
  private static final String REQUEST = "request";

  private static final int MAX_DESCRIPTION_LENGTH = 800;
  private static final int MAX_REUSES = 5;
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

  /** Returns a description with the marks of the given requests, in at most 1,000 characters. */
  public static String withReuses(String description, List<RefusedReuse> reuses) {
    return reuses.isEmpty() ? description : shorten(description) + marksOf(reuses);
  }

  /**
   * Returns a description with the marks that the handler of a subscription, a service and an
   * entity read, in at most 1,000 characters.
   */
  public static String errorOf(String description, RetryState state) {
    FailedCall call = state.call();
    return shorten(descriptionOf(description))
        + marksOf(state.reuses())
        + (call == null
            ? ""
            : " ["
                + (call.caused() ? "caused by" : "after")
                + " call "
                + HEX.toHexDigits(call.id())
                + "]");
  }

  /** Returns the last error that represents an attempt in a frame. */
  public static String errorOf(DeliveryAttempt attempt) {
    if (attempt.failures() == 0) {
      return attempt.isRequest() ? REQUEST : "";
    }
    return errorOf(attempt.lastError(), attempt.retry());
  }

  /** Returns the attempt of a frame that has no retry state. */
  public static DeliveryAttempt attemptOf(
      long token, int failures, String error, boolean forced, boolean legacy) {
    RetryState state = failures == 0 ? RetryState.INITIAL : stateOf(error);
    return new DeliveryAttempt(
        token,
        failures,
        failures == 0 ? "" : descriptionOf(error),
        forced ? state.reevaluated() : state,
        RetryState.NO_TENURE,
        false,
        legacy,
        failures == 0 && error.equals(REQUEST),
        true);
  }

  private static String shorten(String description) {
    return description.substring(0, Math.min(description.length(), MAX_DESCRIPTION_LENGTH));
  }

  private static String marksOf(List<RefusedReuse> reuses) {
    return reuses.stream()
        .limit(MAX_REUSES)
        .map(
            each ->
                " [reused/1 "
                    + HEX.toHexDigits(each.step())
                    + " "
                    + HEX.toHexDigits(each.request())
                    + "]")
        .collect(Collectors.joining());
  }
}
