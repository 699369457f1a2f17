package io.actormesh.runtime.events.consumer;

import static io.actormesh.runtime.state.Counted.NO_DEADLINE;

import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.ParkedKey;
import io.actormesh.runtime.state.ConsumerBacklog;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.Counted;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.LaneStore;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.WorkflowIndex.Counts;
import io.actormesh.runtime.workflow.WorkflowProtocol;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The operations of {@link io.actormesh.runtime.events.Consumers} that use the database. All
 * methods block.
 *
 * @param stores supplies the store, or empty if this node has no database that supports consumers
 * @param hasLanes tests whether this node declares lanes for the consumer with a name
 */
record ConsumerOperations(
    Supplier<Optional<ConsumerStore>> stores,
    Supplier<RegistrySnapshot> registry,
    Predicate<String> hasLanes,
    InstantSource clock) {

  /** The time after which a list reports lower bounds, so that it arrives before its timeout. */
  private static final Duration COUNT_TIME = Duration.ofMillis(1500);

  private static final ConsumerBacklog NO_BACKLOG =
      new ConsumerBacklog(0, 0, Optional.empty(), false);

  List<ConsumerStatus> status() {
    Instant deadline = clock.instant().plus(COUNT_TIME);
    return list(
        (it, paused) ->
            status(
                it,
                paused,
                store().backlog(it, deadline),
                isWorkflow(it) ? store().workflows().count(it, deadline) : null,
                hasLanes.test(it.name()) ? store().lanes().totals(it, deadline) : null));
  }

  List<ConsumerStatus> statusWithoutCounts() {
    return list(
        (it, paused) ->
            status(
                it, paused, known(NO_BACKLOG), isWorkflow(it) ? known(Counts.NONE) : null, null));
  }

  private List<ConsumerStatus> list(
      BiFunction<RegisteredConsumer, Boolean, ConsumerStatus> status) {
    List<RegisteredConsumer> all = registered();
    Set<Integer> paused = all.isEmpty() ? Set.of() : store().paused();
    return all.stream().map(it -> status.apply(it, paused.contains(it.id()))).toList();
  }

  private List<RegisteredConsumer> registered() {
    return stores.get().map(ConsumerStore::consumers).orElse(List.of());
  }

  /**
   * Returns the status for the metrics, without the pause, and from the last check if nothing was
   * pending. It counts without a deadline, so its cached counts replace the lower bounds of {@link
   * #status()}.
   */
  ConsumerStatus recentStatus(RegisteredConsumer consumer) {
    boolean quiet = store().hadNothingPending(consumer);
    Counted<Counts> instances =
        isWorkflow(consumer)
            ? store()
                .workflows()
                .recentlyWaiting(consumer)
                .filter(any -> quiet)
                .map(waiting -> known(new Counts(waiting, 0, 0, 0)))
                .orElseGet(() -> store().workflows().count(consumer, NO_DEADLINE))
            : null;
    return status(
        consumer,
        false,
        quiet ? known(NO_BACKLOG) : store().backlog(consumer, NO_DEADLINE),
        instances,
        hasLanes.test(consumer.name()) ? store().lanes().totals(consumer, NO_DEADLINE) : null);
  }

  private <T> Counted<T> known(T value) {
    return new Counted<>(value, clock.instant(), false);
  }

  private ConsumerStatus status(
      RegisteredConsumer consumer,
      boolean paused,
      Counted<ConsumerBacklog> backlog,
      @Nullable Counted<Counts> instances,
      @Nullable Counted<LaneStore.Totals> lanes) {
    ConsumerHosts hosts = hosts(consumer);
    // Only the metrics report the totals of lanes.
    Counted<?> other = instances == null ? backlog : instances;
    return new ConsumerStatus(
        consumer.name(),
        consumer.source().service(),
        backlog.value().events(),
        backlog.value().oldest().orElse(null),
        backlog.value().failingKeys(),
        hosts.runningOn(),
        hosts.missingOn(),
        paused,
        instances == null ? null : instances.value(),
        lanes == null ? null : lanes.value(),
        backlog.time().isBefore(other.time()) ? backlog.time() : other.time(),
        backlog.lowerBound() || backlog.value().truncated() || other.lowerBound());
  }

  /**
   * Returns the names of the consumers that have pending events or an incomplete registration.
   *
   * @param local the names of this node's consumers, which may not be registered yet
   */
  Set<String> behind(Set<String> local, Predicate<RegisteredConsumer> hasWork) {
    Set<String> names = new TreeSet<>(local);
    for (RegisteredConsumer each : registered()) {
      if (each.active() && !hasWork.test(each)) {
        names.remove(each.name());
      } else {
        names.add(each.name());
      }
    }
    return names;
  }

  List<ParkedKey> parked(String name, String after, int limit) {
    RegisteredConsumer consumer = require(name);
    Map<String, Boolean> pausedLanes = new HashMap<>();
    Predicate<String> isPaused =
        lane -> pausedLanes.computeIfAbsent(lane, it -> store().lanes().isPaused(consumer, it));
    return store().failingKeys(consumer, after, limit).stream()
        .flatMap(key -> key.failure().map(failure -> parked(key, failure, isPaused)).stream())
        .toList();
  }

  private static ParkedKey parked(
      PendingKey key, DeliveryFailure failure, Predicate<String> isPaused) {
    return new ParkedKey(
        key.key(),
        failure.sequenceNumber(),
        failure.attempts(),
        failure.nextAttempt(),
        failure.error(),
        key.lane().filter(isPaused).isPresent());
  }

  int retry(String name, @Nullable String key) {
    RegisteredConsumer consumer = require(name);
    if (key == null) {
      return store().retryAll(consumer);
    }
    return store().retry(consumer, key) ? 1 : 0;
  }

  boolean skip(String name, String key, long sequenceNumber) {
    RegisteredConsumer consumer = require(name);
    refuseWorkflow(consumer, "Skipping an event would leave its instance unfinished forever");
    return (sequenceNumber == Long.MAX_VALUE || store().isFailingAt(consumer, key, sequenceNumber))
        && store().skip(consumer, key, sequenceNumber) > 0;
  }

  int change(String name, ConsumerChange change, String key, long sequenceNumber) {
    RegisteredConsumer consumer = require(name);
    return switch (change) {
      case PAUSE, RESUME -> {
        store().setPaused(consumer, change == ConsumerChange.PAUSE);
        yield 0;
      }
      case REEVALUATE -> store().reevaluate(consumer, key) ? 1 : 0;
      case REDELIVER -> redeliver(consumer, key, sequenceNumber);
    };
  }

  private int redeliver(RegisteredConsumer consumer, String key, long from) {
    refuseWorkflow(consumer, "Its events cannot be delivered again");
    // A running delivery could overtake the added events, or acknowledge them.
    if (!consumer.active() || !store().paused().contains(consumer.id())) {
      throw new IllegalArgumentException(
          "A redelivery requires a paused consumer whose registration is complete. First run"
              + " 'meshctl consumers pause "
              + consumer.name()
              + "'");
    }
    return (int) Math.min(Integer.MAX_VALUE, store().redeliver(consumer, key, from));
  }

  void remove(String name) {
    List<String> nodes = hosts(require(name)).runningOn();
    if (!nodes.isEmpty()) {
      throw new IllegalStateException(
          "The consumer '"
              + name
              + "' still runs on "
              + String.join(", ", nodes)
              + ". Remove its declaration from these nodes first");
    }
    var unusedRetired = store().retire(name);
  }

  <T> T query(String name, BiFunction<ConsumerStore, RegisteredConsumer, T> query) {
    RegisteredConsumer consumer = require(name);
    return query.apply(store(), consumer);
  }

  private static boolean isWorkflow(RegisteredConsumer consumer) {
    return consumer.name().equals(WorkflowProtocol.consumerOf(consumer.source().service()));
  }

  private static void refuseWorkflow(RegisteredConsumer consumer, String reason) {
    if (isWorkflow(consumer)) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "The consumer '%s' runs the steps of a workflow. %s. Run 'meshctl workflows retry %3$s <id>', or declare the outcome of the step with 'meshctl workflows resolve %3$s <id> <step> succeeded|rejected'",
              consumer.name(),
              reason,
              consumer.source().service()));
    }
  }

  private ConsumerHosts hosts(RegisteredConsumer consumer) {
    return ConsumerHosts.of(registry.get(), consumer.source().service(), consumer.name());
  }

  private RegisteredConsumer require(String name) {
    return stores
        .get()
        .flatMap(store -> store.find(name))
        .orElseThrow(
            () -> new IllegalArgumentException("The consumer '" + name + "' is not registered"));
  }

  private ConsumerStore store() {
    return stores.get().orElseThrow();
  }
}
