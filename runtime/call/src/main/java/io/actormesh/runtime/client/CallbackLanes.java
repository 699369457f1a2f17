package io.actormesh.runtime.client;

import io.actormesh.runtime.context.BindingRules;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The threads for the callbacks of each calling service. Each service has a separate share, so its
 * blocked callbacks do not delay other services. This class is thread-safe.
 */
final class CallbackLanes {
  private final ClientEnvironment environment;
  private final AtomicInteger workers = new AtomicInteger();
  private final Map<String, Completions> byCaller = new ConcurrentHashMap<>();

  /** The lane of the runtime's own calls. */
  final Completions internal;

  CallbackLanes(ClientEnvironment environment) {
    this.environment = environment;
    this.internal = byCaller.computeIfAbsent("", any -> newLane());
  }

  /** Returns the lane of a call that the current thread makes. */
  Completions of(CallDefaults defaults) {
    BindingRules rules = defaults.binding().rules();
    return rules == null
        ? internal
        : byCaller.computeIfAbsent(rules.callerOf(defaults.owner()), any -> newLane());
  }

  private Completions newLane() {
    ClientEnvironment.Futures futures = environment.futures();
    return new Completions(
        futures.stages().get(),
        futures.completions(),
        futures.completionThreads(),
        workers,
        environment.node().timers());
  }

  /** Runs a task after the busiest lane and the stage executor of each lane have had a thread. */
  void probe(Runnable task) {
    Collections.max(byCaller.values(), Comparator.comparingInt(Completions::workers))
        .add(() -> probeStages(byCaller.values().iterator(), task));
  }

  private static void probeStages(Iterator<Completions> lanes, Runnable task) {
    if (lanes.hasNext()) {
      lanes.next().executor().execute(() -> probeStages(lanes, task));
    } else {
      task.run();
    }
  }

  void endBursts() {
    byCaller.values().forEach(Completions::endBurst);
  }
}
