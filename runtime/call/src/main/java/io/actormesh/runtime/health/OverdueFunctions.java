package io.actormesh.runtime.health;

import io.actormesh.runtime.host.dispatch.RunningHandler;
import io.actormesh.runtime.telemetry.MetricWriter;
import io.actormesh.runtime.time.LogThrottle;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Interrupts the functions that are far past their deadline, and finds the services for which that
 * has not helped. Only one thread may call {@link #update}, but any thread may read the results.
 */
final class OverdueFunctions {

  /** The time that a function has to react to its interrupt. */
  private static final Duration REACTION_TIME = Duration.ofSeconds(2);

  private record Operation(String service, String name) {}

  private final Duration interruptAfter;
  private final Consumer<String> warn;
  private final Map<Operation, LogThrottle> logs = new HashMap<>();
  private final Map<Operation, Long> counts = new ConcurrentHashMap<>();

  /** The running time of each function at its interrupt. */
  private final Map<RunningHandler, Duration> interrupted = new HashMap<>();

  private volatile List<String> lostServices = List.of();

  OverdueFunctions(Duration interruptAfter, Consumer<String> warn) {
    this.interruptAfter = interruptAfter;
    this.warn = warn;
  }

  /**
   * Interrupts each function once when it is due.
   *
   * @param starved the services that have used up their share of the pool
   */
  void update(List<RunningHandler> running, Set<String> starved, long nowNanos) {
    interrupted.keySet().removeIf(handler -> !handler.isRunning());
    Set<String> serving = new HashSet<>();
    for (RunningHandler handler : running) {
      if (!handler.isStuck()) {
        serving.add(handler.service());
      } else if (handler.isOverdueFunction(interruptAfter) && !interrupted.containsKey(handler)) {
        interrupt(handler, nowNanos);
      }
    }
    List<String> lost =
        interrupted.entrySet().stream()
            .filter(
                each ->
                    each.getKey().runningTime().compareTo(each.getValue().plus(REACTION_TIME)) > 0)
            .map(each -> each.getKey().handler())
            .filter(handler -> !serving.contains(handler.service()))
            .filter(handler -> starved.contains(handler.service()) || handler.rejectsAllCalls())
            .map(handler -> handler.service())
            .distinct()
            .sorted()
            .toList();
    if (!lostServices.containsAll(lost)) {
      warn.accept(describe(lost) + " The liveness probe fails until they return.");
    }
    lostServices = lost;
  }

  private void interrupt(RunningHandler handler, long nowNanos) {
    Operation operation = new Operation(handler.service(), handler.operation());
    if (logs.computeIfAbsent(operation, any -> LogThrottle.oncePerMinute(nowNanos))
        .isDue(nowNanos)) {
      warn.accept(
          "Interrupting a function that has outlived its deadline"
              + " (actormesh.node.interrupt-functions-after): "
              + HandlerDescriptions.withStack(handler, handler.stack()));
    }
    counts.merge(operation, 1L, Long::sum);
    interrupted.put(handler, handler.runningTime());
    handler.interrupt();
  }

  /** Returns the reason why only a restart can help this node, or an empty list. */
  List<String> livenessFailures() {
    List<String> lost = lostServices;
    return lost.isEmpty() ? List.of() : List.of(describe(lost));
  }

  private static String describe(List<String> services) {
    return "No thread is left for the calls to "
        + String.join(", ", services)
        + ", because stuck functions have ignored their interrupt.";
  }

  void writeMetrics(MetricWriter out) {
    counts.forEach(
        (operation, count) ->
            out.with("service", operation.service())
                .with("operation", operation.name())
                .counter(
                    "mesh_functions_interrupted",
                    "Number of functions that were interrupted because they had outlived their deadline.",
                    count));
  }
}
