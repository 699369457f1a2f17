package io.actormesh.runtime.events.consumer;

import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.ParkedKey;
import io.actormesh.runtime.state.ConsumerBacklog;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.DeliveryFailure;
import io.actormesh.runtime.state.LaneStore;
import io.actormesh.runtime.state.PendingKey;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.WorkflowIndex;
import io.actormesh.runtime.workflow.WorkflowProtocol;
import java.util.List;
import java.util.Locale;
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
    Predicate<String> hasLanes) {

  private static final ConsumerBacklog NO_BACKLOG =
      new ConsumerBacklog(0, 0, Optional.empty(), false);

  List<ConsumerStatus> status() {
    return registered().stream().map(this::status).toList();
  }

  List<ConsumerStatus> statusWithoutCounts() {
    return registered().stream()
        .map(
            it ->
                status(
                    it, NO_BACKLOG, false, isWorkflow(it) ? WorkflowIndex.Counts.NONE : null, null))
        .toList();
  }

  private List<RegisteredConsumer> registered() {
    return stores.get().map(ConsumerStore::consumers).orElse(List.of());
  }

  /** Returns the status without the pause, and from the last check if nothing was pending. */
  ConsumerStatus recentStatus(RegisteredConsumer consumer) {
    boolean quiet = store().hadNothingPending(consumer);
    WorkflowIndex.Counts instances =
        isWorkflow(consumer)
            ? store()
                .workflows()
                .recentlyWaiting(consumer)
                .filter(any -> quiet)
                .map(waiting -> new WorkflowIndex.Counts(waiting, 0, 0))
                .orElseGet(() -> store().workflows().count(consumer))
            : null;
    return status(
        consumer,
        quiet ? NO_BACKLOG : store().backlog(consumer),
        false,
        instances,
        laneTotals(consumer));
  }

  private ConsumerStatus status(RegisteredConsumer consumer) {
    return status(
        consumer,
        store().backlog(consumer),
        store().paused().contains(consumer.id()),
        isWorkflow(consumer) ? store().workflows().count(consumer) : null,
        laneTotals(consumer));
  }

  private LaneStore.@Nullable Totals laneTotals(RegisteredConsumer consumer) {
    return hasLanes.test(consumer.name()) ? store().lanes().totals(consumer) : null;
  }

  private ConsumerStatus status(
      RegisteredConsumer consumer,
      ConsumerBacklog backlog,
      boolean paused,
      WorkflowIndex.@Nullable Counts instances,
      LaneStore.@Nullable Totals lanes) {
    ConsumerHosts hosts = hosts(consumer);
    return new ConsumerStatus(
        consumer.name(),
        consumer.source().service(),
        backlog.events(),
        backlog.oldest().orElse(null),
        backlog.failingKeys(),
        hosts.runningOn(),
        hosts.missingOn(),
        paused,
        instances,
        lanes);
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
    return store().failingKeys(consumer, after, limit).stream()
        .flatMap(key -> key.failure().map(failure -> parked(key, failure)).stream())
        .toList();
  }

  private static ParkedKey parked(PendingKey key, DeliveryFailure failure) {
    return new ParkedKey(
        key.key(),
        failure.sequenceNumber(),
        failure.attempts(),
        failure.nextAttempt(),
        failure.error());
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
    if (sequenceNumber == Long.MAX_VALUE) {
      return store().skip(consumer, key, sequenceNumber) > 0;
    }
    boolean parked =
        Optional.ofNullable(store().firstPending(consumer, List.of(key)).get(key))
            .filter(pending -> pending.first() == sequenceNumber)
            .flatMap(PendingKey::failure)
            .isPresent();
    return parked && store().skip(consumer, key, sequenceNumber) > 0;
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
