package io.actormesh.runtime.health;

import static java.util.stream.Collectors.joining;

import io.actormesh.runtime.host.dispatch.RunningHandler;
import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.runtime.telemetry.StuckHandlerCount;
import io.actormesh.runtime.telemetry.StuckHandlerWarning;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Describes running handlers for operators.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class HandlerDescriptions {
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");
  private static final Pattern JDK_CLASS = Pattern.compile("(java|javax|jdk|sun)\\..*");
  private static final int MAX_TEXT_LENGTH = 128;
  private static final int MAX_KEYS = 5;
  private static final int MAX_LOGGED_FRAMES = 64;
  private static final int MAX_WARNING_FRAMES = 4;

  private HandlerDescriptions() {}

  /** Returns the service, operation, key, running time and thread of a handler, on one line. */
  public static String of(RunningHandler handler) {
    String key = handler.key();
    return "service "
        + handler.service()
        + ", operation "
        + handler.operation()
        + (key == null ? "" : ", key " + quote(key))
        + ", running for "
        + handler.runningTime().toSeconds()
        + " s on thread "
        + quote(handler.thread().getName());
  }

  /** Returns the description of a handler, followed by a line for each frame. */
  public static String withStack(RunningHandler handler, List<StackTraceElement> stack) {
    return of(handler)
        + stack.stream().limit(MAX_LOGGED_FRAMES).map(each -> "\n\tat " + each).collect(joining());
  }

  /**
   * Returns the warning about the stuck handlers of one operation.
   *
   * @param stack the stack of the first handler, which is the oldest
   */
  static NodeWarning warning(List<RunningHandler> handlers, List<StackTraceElement> stack) {
    RunningHandler oldest = handlers.get(0);
    String keys =
        handlers.stream()
            .map(RunningHandler::key)
            .filter(Objects::nonNull)
            .limit(MAX_KEYS)
            .map(HandlerDescriptions::quote)
            .collect(joining(", "));
    return StuckHandlerWarning.of(
        new StuckHandlerCount(oldest.service(), oldest.operation(), handlers.size()),
        oldest.handler().isExclusive(),
        oldest.runningTime(),
        (keys.isEmpty() ? "" : "keys " + keys + "; ") + "at " + topFrames(stack));
  }

  /** Returns the JDK method that blocks, and its callers outside of the JDK. */
  private static String topFrames(List<StackTraceElement> stack) {
    long inJdk =
        stack.stream()
            .takeWhile(frame -> JDK_CLASS.matcher(frame.getClassName()).matches())
            .count();
    Stream<StackTraceElement> frames = stack.stream().skip(Math.max(0, inJdk - 1));
    return frames.limit(MAX_WARNING_FRAMES).map(String::valueOf).collect(joining(" <- "));
  }

  /** Quotes text that a client may have chosen, so that it cannot forge log lines. */
  private static String quote(String text) {
    String shown =
        text.length() > MAX_TEXT_LENGTH ? text.substring(0, MAX_TEXT_LENGTH) + "..." : text;
    return "'" + UNPRINTABLE.matcher(shown).replaceAll("?") + "'";
  }
}
