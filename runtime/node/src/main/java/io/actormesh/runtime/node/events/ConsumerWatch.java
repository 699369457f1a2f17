package io.actormesh.runtime.node.events;

import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.RegisteredConsumer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The periodic comparison of the registered consumers with those of this node. It reports consumers
 * that this node should run but does not, and runs the store's clean-up. Only one thread at a time
 * may call {@link #check}.
 */
final class ConsumerWatch {
  private static final Logger LOG = LoggerFactory.getLogger(ConsumerWatch.class);

  static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration INTERVAL_WITHOUT_CONSUMERS = Duration.ofMinutes(1);
  private static final Duration CLEAN_UP_PAUSE = Duration.ofSeconds(1);

  private final Map<String, LocalConsumer> local;
  private final Predicate<String> hosts;
  private List<String> suspected = List.of();
  private volatile List<String> warnings = List.of();
  private volatile boolean anyRegistered;

  /**
   * Creates a watch without querying the database.
   *
   * @param local a live view of this node's consumers, by name
   * @param hosts returns whether a service has started on this node
   */
  ConsumerWatch(Map<String, LocalConsumer> local, Predicate<String> hosts) {
    this.local = local;
    this.hosts = hosts;
  }

  /** Runs one check, and returns the time until the next. Blocks. */
  Duration check(ConsumerStore store) {
    Map<LocalConsumer, RegisteredConsumer> known = new HashMap<>();
    local.values().forEach(each -> each.registration().ifPresent(it -> known.put(each, it)));
    List<RegisteredConsumer> all = store.consumers();
    anyRegistered = !all.isEmpty();
    known.forEach(
        (consumer, before) ->
            consumer.follow(
                before, all.stream().filter(it -> it.name().equals(before.name())).findAny()));
    reportMissing(all);
    if (store.cleanUp()) {
      return CLEAN_UP_PAUSE;
    }
    return all.isEmpty() && local.isEmpty() ? INTERVAL_WITHOUT_CONSUMERS : INTERVAL;
  }

  /** Reports a consumer at its second check, because built-in consumers start with a delay. */
  private void reportMissing(List<RegisteredConsumer> all) {
    List<String> missing =
        all.stream()
            .filter(each -> hosts.test(each.source().service()) && !local.containsKey(each.name()))
            .map(ConsumerWatch::describeMissing)
            .toList();
    List<String> confirmed = new ArrayList<>(missing);
    confirmed.retainAll(suspected);
    confirmed.stream().filter(each -> !warnings.contains(each)).forEach(LOG::warn);
    suspected = missing;
    warnings = confirmed;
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

  List<String> warnings() {
    return warnings;
  }
}
