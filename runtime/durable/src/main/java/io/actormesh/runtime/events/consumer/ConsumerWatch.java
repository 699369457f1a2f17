package io.actormesh.runtime.events.consumer;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The periodic comparison of the registered consumers with those of this node. It logs the
 * consumers that this node should run but does not, and runs the store's clean-up. Thread-safe.
 */
final class ConsumerWatch {
  private static final Logger LOG = LoggerFactory.getLogger(ConsumerWatch.class);

  static final Duration INTERVAL = Duration.ofSeconds(5);

  /** Without consumers, only every twelfth check queries the database. */
  private static final int CHECKS_WITHOUT_CONSUMERS = 12;

  private static final Duration CLEAN_UP_PAUSE = Duration.ofSeconds(1);

  /** The result of a comparison, and the store's version and the local consumers before it. */
  private record Reading(
      Optional<String> version,
      Map<LocalConsumer, RegisteredConsumer> known,
      List<RegisteredConsumer> all,
      Set<Integer> paused) {}

  private final Map<String, LocalConsumer> local;
  private final Predicate<String> hosts;
  private final Timers timers;
  private final Executor blocking;
  private List<String> suspected = List.of();
  private List<String> logged = List.of();
  private volatile @Nullable String storeProblem;
  private volatile boolean anyRegistered;
  private volatile boolean stopped;
  private int skipped;
  private long loggedAtMillis;
  private @Nullable Reading last;

  /**
   * The last reading if the one before it was equal. A single one may have seen a change that was
   * undone before the version could show it.
   */
  private volatile @Nullable Reading confirmed;

  /**
   * Creates a watch without querying the database.
   *
   * @param local a live view of this node's consumers, by name
   * @param hosts returns whether a service has started on this node
   * @param blocking the executor for the checks, which query the database
   */
  ConsumerWatch(
      Map<String, LocalConsumer> local, Predicate<String> hosts, Timers timers, Executor blocking) {
    this.local = local;
    this.hosts = hosts;
    this.timers = timers;
    this.blocking = blocking;
    this.loggedAtMillis = timers.nowMillis();
  }

  /** Starts the checks. Must be called at most once. */
  void start(ConsumerStore store) {
    schedule(INTERVAL, store);
  }

  void stop() {
    stopped = true;
  }

  private void run(ConsumerStore store) {
    if (stopped) {
      return;
    }
    Optional<String> version = store.version();
    if (version.isEmpty()
        && local.isEmpty()
        && !anyRegistered
        && skipped++ % CHECKS_WITHOUT_CONSUMERS != 0) {
      schedule(INTERVAL, store);
      return;
    }
    Duration next = INTERVAL;
    try {
      next = check(store, version);
      storeProblem = null;
      if (version.isPresent() && next.equals(INTERVAL)) {
        var unused =
            timers
                .completeOnTimeout(store.nextCheck(), false, ConsumerStore.CHECK_TIMEOUT)
                .thenRunAsync(() -> run(store), blocking);
        return;
      }
    } catch (StoreUnavailableException e) {
      // The database health check reports an outage.
      LOG.debug("Failed to check the registered consumers", e);
    } catch (RuntimeException e) {
      // For example, a trigger is missing, so that consumers miss events.
      String problem = requireNonNullElse(e.getMessage(), e.toString());
      if (!problem.equals(storeProblem)) {
        LOG.error("Failed to check the registered consumers: {}", problem, e);
      }
      storeProblem = problem;
    }
    schedule(next, store);
  }

  private void schedule(Duration delay, ConsumerStore store) {
    timers.schedule(delay, () -> blocking.execute(() -> run(store)));
  }

  /** Runs one check, and returns the time until the next. Blocks. */
  private Duration check(ConsumerStore store, Optional<String> version) {
    Map<LocalConsumer, RegisteredConsumer> known = new HashMap<>();
    local.values().forEach(each -> each.registration().ifPresent(it -> known.put(each, it)));
    Reading cached = confirmed;
    if (cached != null
        && version.isPresent()
        && cached.version().equals(version)
        && cached.known().equals(known)) {
      logMissing(cached.all());
      return INTERVAL;
    }
    confirmed = null;
    List<RegisteredConsumer> all = store.consumers();
    anyRegistered = !all.isEmpty();
    known.forEach(
        (consumer, before) ->
            consumer.follow(
                before, all.stream().filter(it -> it.name().equals(before.name())).findAny()));
    Set<Integer> paused = known.isEmpty() ? Set.of() : store.paused();
    known.forEach((consumer, before) -> consumer.setPaused(paused.contains(before.id())));
    logMissing(all);
    boolean hasMoreWork = store.cleanUp();
    Reading reading = new Reading(version, known, all, paused);
    confirmed = version.isPresent() && reading.equals(last) ? reading : null;
    last = reading;
    return hasMoreWork ? CLEAN_UP_PAUSE : INTERVAL;
  }

  /** Returns the registered consumers. Blocks unless the last check has shown no change. */
  List<RegisteredConsumer> registered(ConsumerStore store) {
    Reading cached = confirmed;
    return cached != null && cached.version().equals(store.version())
        ? cached.all()
        : store.consumers();
  }

  /**
   * Logs a missing consumer at its second check, because built-in consumers start with a delay.
   * This is not a warning of the node, because it is normal during a rolling update, and the mesh
   * check has its own finding for it.
   */
  private void logMissing(List<RegisteredConsumer> all) {
    long now = timers.nowMillis();
    if (now - loggedAtMillis < INTERVAL.toMillis() * 9 / 10) {
      return;
    }
    loggedAtMillis = now;
    List<String> missing =
        all.stream()
            .filter(each -> hosts.test(each.source().service()) && !local.containsKey(each.name()))
            .map(ConsumerWatch::describeMissing)
            .toList();
    List<String> repeated = new ArrayList<>(missing);
    repeated.retainAll(suspected);
    repeated.stream().filter(each -> !logged.contains(each)).forEach(LOG::warn);
    suspected = missing;
    logged = repeated;
  }

  private static String describeMissing(RegisteredConsumer consumer) {
    return "The consumer '"
        + consumer.name()
        + "' of "
        + consumer.source().service()
        + " is registered but does not run on this node, so the events of this node's keys stay"
        + " pending. Deploy the consumer, or run 'meshctl consumers retire "
        + consumer.name()
        + "' if it is obsolete.";
  }

  /** Returns whether the last check found a registered consumer. */
  boolean anyRegistered() {
    return anyRegistered;
  }

  /** Returns the problem of the consumer tables that the last check found, if any. */
  Optional<String> warning() {
    return Optional.ofNullable(storeProblem);
  }
}
