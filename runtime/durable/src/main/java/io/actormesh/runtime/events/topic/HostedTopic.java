package io.actormesh.runtime.events.topic;

import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.events.topic.TopicProtocol.Subscribe;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.state.ConsumerRegistration;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.StateDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A topic on a node that hosts it. It registers subscriptions, and runs the background tasks that
 * deliver and expire messages. Thread-safe.
 */
public final class HostedTopic {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(HostedTopic.class);

  private static final Duration DELIVERY_INTERVAL = Duration.ofMillis(250);
  private static final Duration RETENTION_INTERVAL = Duration.ofMillis(500);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

  private final Topic<?> topic;
  private final TopicStorage storage;
  private final TopicEnvironment node;
  private final TopicHost host;

  /** The warnings of the background tasks whose last run failed, by task. */
  private final Map<String, String> problems = new ConcurrentSkipListMap<>();

  /** The store's version before the last renewal of each subscription that was active. */
  private final Map<String, String> registered = new ConcurrentHashMap<>();

  public HostedTopic(Topic<?> topic, TopicStorage storage, TopicEnvironment node) {
    this.topic = topic;
    this.storage = storage;
    this.node = node;
    this.host = new TopicHost(topic, this::register);
  }

  public Behavior<TopicProtocol.Command> entity(String key) {
    // A persistent entity would query the database for its recovery at each renewal.
    return key.equals(TopicProtocol.SUBSCRIPTIONS_KEY)
        ? Behaviors.receive(TopicProtocol.Command.class)
            .onMessage(Subscribe.class, this::onSubscribe)
            .build()
        : storage.entity(host, key);
  }

  private Behavior<TopicProtocol.Command> onSubscribe(Subscribe request) {
    host.subscribe(request);
    return Behaviors.same();
  }

  /** Starts the background tasks, which run until the node shuts down. */
  public void start() {
    TopicDeliveries deliveries =
        new TopicDeliveries(topic.name(), node, new SubscriberAccess(topic.name(), node));
    repeat(
        "start the subscriptions",
        DELIVERY_INTERVAL,
        database -> deliveries.update(node.registry().get(), database.consumers()));
    Retention retention = new Retention(node.databaseClock(), node.clock());
    repeat(
        "delete the expired messages",
        RETENTION_INTERVAL,
        database -> {
          TopicHosts hosts = TopicHosts.of(topic, node.registry().get());
          if (hosts.selfEnforcesRetention()) {
            retention.step(storage.messages(database, topic.name()), hosts.retention());
          }
        });
  }

  /**
   * Deletes the expired messages immediately, if this node enforces the retention. Blocks.
   *
   * @param passivateAll stops the topic's entities, which need their last message while they run
   */
  public void expireNow(Runnable passivateAll) {
    TopicHosts hosts = TopicHosts.of(topic, node.registry().get());
    Optional<StateDatabase> database = node.database().get();
    if (database.isEmpty() || !hosts.selfEnforcesRetention()) {
      return;
    }
    TopicStorage.Messages messages = storage.messages(database.get(), topic.name());
    Instant cutoff = node.clock().shift(node.databaseClock()).instant().minus(hosts.retention());
    if (messages.anyStoredBy(cutoff)) {
      passivateAll.run();
      Optional<String> cursor = Optional.of("");
      while (cursor.isPresent()) {
        cursor = messages.expire(cursor.get(), cutoff, cutoff);
      }
    }
  }

  public List<String> warnings() {
    List<String> warnings = new ArrayList<>(problems.values());
    TopicHosts.of(topic, node.registry().get()).disagreement().ifPresent(warnings::add);
    return warnings;
  }

  private CompletionStage<Done> register(String name, Subscribe request) {
    Instant waitingSince = node.clock().instant().minusMillis(request.waitedMillis());
    return CompletableFuture.supplyAsync(
        () -> {
          StateDatabase database = node.database().get().orElseThrow();
          ConsumerStore store = database.consumers();
          // The version can be 2 s old, so it may not show the removal of a subscription yet.
          Optional<String> version = store.version().filter(any -> request.waitedMillis() == 0);
          if (version.isPresent() && version.get().equals(registered.get(name))) {
            return Done.getInstance();
          }
          boolean isNew = store.find(name).isEmpty();
          // If the subscriber has waited since before the oldest message, it receives all messages.
          // A new topic, its publishers and its subscribers can therefore start in any order.
          boolean fromBeginning =
              isNew
                  && (request.fromBeginning()
                      || !storage.messages(database, topic.name()).anyStoredBy(waitingSince));
          EventSource source =
              new EventSource(
                  topic.name(), TopicProtocol.idPrefix(topic.name()), node.partitions());
          // The subscriber's node may have started while the topic or its database was unavailable.
          Optional<Instant> storedAfter =
              Optional.of(waitingSince).filter(any -> !fromBeginning && request.waitedMillis() > 0);
          boolean active =
              store
                  .register(
                      new ConsumerRegistration(
                          name, source, fromBeginning, Optional.empty(), storedAfter))
                  .active();
          // The version from before an insert recurs if the database loses the row again.
          if (active && !isNew) {
            version.ifPresent(value -> registered.put(name, value));
          }
          return Done.getInstance();
        },
        node.blocking());
  }

  private void repeat(String action, Duration interval, Consumer<StateDatabase> task) {
    if (node.leaving().getAsBoolean()) {
      return;
    }
    node.blocking()
        .execute(
            () -> {
              Duration delay = run(action, task) ? interval : RETRY_INTERVAL;
              node.timers().schedulePoll(delay, () -> repeat(action, interval, task));
            });
  }

  /** Runs a task once, and returns whether it succeeded. */
  private boolean run(String action, Consumer<StateDatabase> task) {
    try {
      node.database().get().ifPresent(task);
      problems.remove(action);
      return true;
    } catch (RuntimeException e) {
      String problem =
          "Failed to " + action + " of the topic '" + topic.name() + "'; retrying: " + e;
      if (problems.put(action, problem) == null && !node.leaving().getAsBoolean()) {
        LOG.warn("{}", problem);
      }
      return false;
    }
  }
}
