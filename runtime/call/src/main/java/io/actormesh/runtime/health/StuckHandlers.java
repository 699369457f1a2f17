package io.actormesh.runtime.health;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.actormesh.runtime.host.dispatch.RunningHandler;
import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.runtime.telemetry.StuckHandlerCount;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reports the stuck handlers of a node in the log, as warnings and as counts. Only one thread may
 * call {@link #update}, but any thread may read the results.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class StuckHandlers {

  /** The maximum number of handlers that are logged individually in each minute. */
  static final int MAX_LOGGED = 10;

  private static final long LOG_WINDOW_NANOS = 60_000_000_000L;
  private static final int MAX_WARNINGS = 10;

  private record Operation(String service, String name) {}

  private final Consumer<String> warn;
  private final Consumer<String> info;

  /** The stuck handlers, with whether each was logged individually. */
  private final Map<RunningHandler, Boolean> known = new HashMap<>();

  /** The stacks that have been read. Each is read once, because that pauses the JVM. */
  private final Map<RunningHandler, List<StackTraceElement>> stacks = new HashMap<>();

  private long windowStartNanos;
  private int loggedInWindow;
  private volatile List<NodeWarning> warnings = List.of();
  private volatile List<StuckHandlerCount> counts = List.of();

  /** Creates an instance that writes its log messages to the given consumers. */
  public StuckHandlers(Consumer<String> warn, Consumer<String> info) {
    this.warn = warn;
    this.info = info;
  }

  /** Replaces the set of stuck handlers, and logs the changes. */
  public void update(List<RunningHandler> stuck, long nowNanos) {
    if (stuck.isEmpty() && known.isEmpty()) {
      return;
    }
    removeReturned(Set.copyOf(stuck));
    for (RunningHandler handler : stuck) {
      known.computeIfAbsent(handler, added -> tryLog(added, nowNanos));
    }
    Collection<List<RunningHandler>> groups = groupByOperation(stuck);
    counts = groups.stream().map(StuckHandlers::count).toList();
    warnings =
        groups.stream()
            .limit(MAX_WARNINGS)
            .map(group -> HandlerDescriptions.warning(group, stackOf(group.get(0))))
            .toList();
  }

  private void removeReturned(Set<RunningHandler> stuck) {
    known.forEach(
        (handler, logged) -> {
          if (logged && !stuck.contains(handler)) {
            info.accept("A stuck handler has returned: " + HandlerDescriptions.of(handler));
          }
        });
    known.keySet().retainAll(stuck);
    stacks.keySet().retainAll(stuck);
  }

  private boolean tryLog(RunningHandler handler, long nowNanos) {
    if (loggedInWindow == 0 || nowNanos - windowStartNanos >= LOG_WINDOW_NANOS) {
      windowStartNanos = nowNanos;
      loggedInWindow = 0;
    }
    loggedInWindow++;
    if (loggedInWindow <= MAX_LOGGED) {
      warn.accept(
          "A handler is stuck: " + HandlerDescriptions.withStack(handler, stackOf(handler)));
    } else if (loggedInWindow == MAX_LOGGED + 1) {
      warn.accept(
          "More than "
              + MAX_LOGGED
              + " handlers became stuck within a minute, so the others are not logged. Run meshctl"
              + " check, or see the metric mesh_handlers_stuck");
    }
    return loggedInWindow <= MAX_LOGGED;
  }

  private List<StackTraceElement> stackOf(RunningHandler handler) {
    return stacks.computeIfAbsent(handler, RunningHandler::stack);
  }

  /**
   * Groups handlers by operation. The groups and their members are sorted with the oldest first.
   */
  private static Collection<List<RunningHandler>> groupByOperation(List<RunningHandler> stuck) {
    // The watchdog keeps advancing the running times, so sort by a copy.
    return stuck.stream()
        .map(handler -> Map.entry(handler, handler.runningTime().negated()))
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .collect(
            groupingBy(
                handler -> new Operation(handler.service(), handler.operation()),
                LinkedHashMap::new,
                toList()))
        .values();
  }

  private static StuckHandlerCount count(List<RunningHandler> group) {
    return new StuckHandlerCount(group.get(0).service(), group.get(0).operation(), group.size());
  }

  /** Returns a warning for each of at most 10 operations. The warnings contain keys and stacks. */
  public List<NodeWarning> warnings() {
    return warnings;
  }

  public List<StuckHandlerCount> counts() {
    return counts;
  }
}
