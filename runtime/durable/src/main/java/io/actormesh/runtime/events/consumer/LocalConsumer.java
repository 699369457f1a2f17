package io.actormesh.runtime.events.consumer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.ConsumerStats;
import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.events.EventProcessor;
import io.actormesh.runtime.events.delivery.DeliveryEngine;
import io.actormesh.runtime.events.delivery.DeliveryEnvironment;
import io.actormesh.runtime.events.delivery.LocalSource;
import io.actormesh.runtime.replay.RetryState;
import io.actormesh.runtime.state.ConsumerRegistration;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoreUnavailableException;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A consumer on this node. It registers itself, and then runs a delivery engine. Thread-safe. */
final class LocalConsumer {
  private static final Logger LOG = LoggerFactory.getLogger(LocalConsumer.class);

  /** The pause between the steps of a registration that is in progress. */
  private static final Duration STEP_INTERVAL = Duration.ofMillis(100);

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private final ConsumerSettings settings;
  private final EventProcessor processor;
  private final DeliveryEnvironment environment;
  private final Executor blocking;
  private final RegistrationGate gate;
  private final Nudges nudges;
  private final CompletableFuture<Done> registered = new CompletableFuture<>();
  private volatile @Nullable ConsumedService service;
  private volatile @Nullable DeliveryEngine engine;
  private volatile @Nullable String problem;
  private volatile boolean stopped;
  private volatile boolean paused;

  @GuardedBy("this") private boolean suspended;

  LocalConsumer(
      ConsumerSettings settings,
      EventProcessor processor,
      DeliveryEnvironment environment,
      Executor blocking,
      RegistrationGate gate,
      Nudges nudges) {
    this.nudges = nudges;
    this.settings = settings;
    this.processor = processor;
    this.environment = environment;
    this.blocking = blocking;
    this.gate = gate;
  }

  ConsumerSettings settings() {
    return settings;
  }

  /** Returns a stage that completes when the database captures the events for this consumer. */
  CompletableFuture<Done> registered() {
    return registered;
  }

  /**
   * Makes the first attempt to register, and continues in the background. Blocks.
   *
   * @throws IllegalArgumentException if the registration is invalid
   */
  void start(ConsumedService source) {
    service = source;
    if (source.deletesEvents()) {
      processor.onSourceDeletesEvents();
    }
    register(source);
  }

  private void register(ConsumedService source) {
    if (stopped) {
      return;
    }
    try {
      RegisteredConsumer consumer =
          source
              .store()
              .register(
                  new ConsumerRegistration(
                      settings.name(),
                      source.source(),
                      settings.fromBeginning(),
                      settings.derivedTable()));
      problem = null;
      if (consumer.active()) {
        paused = source.store().paused().contains(consumer.id());
        run(source, consumer);
      } else {
        registerLater(source, STEP_INTERVAL);
      }
      gate.open(settings.name());
      registered.complete(Done.done());
    } catch (StoreUnavailableException e) {
      onRegistrationFailed(source, e);
    }
  }

  private void registerLater(ConsumedService source, Duration delay) {
    Runnable attempt =
        () -> {
          try {
            register(source);
          } catch (RuntimeException e) {
            onRegistrationFailed(source, e);
          }
        };
    environment.timers().schedule(delay, () -> blocking.execute(attempt));
  }

  private void onRegistrationFailed(ConsumedService source, RuntimeException failure) {
    String warning =
        "Failed to register the consumer '"
            + settings.name()
            + "'; retrying: "
            + failure.getMessage();
    if (problem == null && !stopped) {
      LOG.warn("{}", warning);
    }
    problem = warning;
    if (!settings.fromBeginning() && !registered.isDone()) {
      gate.close(settings.name(), warning);
      if (stopped) {
        gate.open(settings.name());
      }
    }
    registerLater(source, RETRY_INTERVAL);
  }

  private synchronized void run(ConsumedService source, RegisteredConsumer consumer) {
    if (stopped || suspended || engine != null) {
      return;
    }
    if (consumer.incompleteKeys() > 0) {
      LOG.info(
          "Consumer {} does not receive the first events of {} keys, which had been deleted before"
              + " its registration",
          settings.name(),
          consumer.incompleteKeys());
    }
    DeliveryEngine started =
        new DeliveryEngine(
            settings,
            consumer,
            processor,
            source.store(),
            unlessPaused(source.local()),
            environment,
            nudge -> nudges.send(settings.service(), nudge));
    started.start();
    engine = started;
  }

  /** Returns the registration whose events are being delivered, if the delivery has started. */
  Optional<RegisteredConsumer> registration() {
    return Optional.ofNullable(engine).map(DeliveryEngine::registration);
  }

  /**
   * Follows a registration that was removed or replaced while this node was running. A removed
   * consumer is not registered again, because that would undo an operator's decision.
   *
   * @param known the result of {@link #registration} before the database was queried
   */
  synchronized void follow(RegisteredConsumer known, Optional<RegisteredConsumer> current) {
    DeliveryEngine running = engine;
    ConsumedService source = service;
    if (stopped || running == null || source == null || running.registration().id() != known.id()) {
      return;
    }
    if (current.isEmpty()) {
      problem =
          "The consumer '"
              + settings.name()
              + "' is no longer registered in the database, so it receives no events. Remove its"
              + " declaration, or restart the node to register it again.";
      running.close();
    } else if (current.get().id() != known.id()
        || problem != null
        || current.get().source().partitions() != source.source().partitions()) {
      // A node with the wrong partition count can register before it is rejected. Registering again
      // moves the pending events back.
      running.close();
      engine = null;
      registerLater(source, STEP_INTERVAL);
    }
  }

  /** Implements {@link DeliveryEngine#rescan}, if the delivery has started. */
  void rescan(BitSet partitions) {
    DeliveryEngine running = engine;
    if (running != null) {
      running.rescan(partitions);
    }
  }

  /** Implements {@link DeliveryEngine#onNudged}, if the delivery has started. */
  void onNudged(List<String> lanes, List<String> keys) {
    DeliveryEngine running = engine;
    if (running != null) {
      running.onNudged(lanes, keys);
    }
  }

  /** Implements {@link DeliveryEngine#attemptsIfIdle}. */
  long attemptsIfIdle() {
    DeliveryEngine running = engine;
    return running == null ? 0 : running.attemptsIfIdle();
  }

  /** Implements {@link Consumers#tenure}. */
  long tenure(String key) {
    DeliveryEngine running = engine;
    return running == null ? RetryState.NO_TENURE : running.tenure(key);
  }

  /** Implements {@link Consumers#overruns}. */
  Map<String, Integer> overruns() {
    DeliveryEngine running = engine;
    return running == null ? Map.of() : running.overruns();
  }

  void setPaused(boolean value) {
    paused = value;
  }

  /**
   * Returns a source without partitions during a pause, so that its events stay in the database.
   */
  private LocalSource unlessPaused(LocalSource source) {
    return new LocalSource(
        () -> paused ? new BitSet() : source.held().get(),
        key -> !paused && source.serves().test(key),
        source.epoch(),
        source.decoder());
  }

  /** Ends the deliveries and discards the engine, including the events that it has buffered. */
  synchronized CompletionStage<Done> suspend(Duration timeout) {
    suspended = true;
    DeliveryEngine running = engine;
    engine = null;
    return running == null
        ? CompletableFuture.completedFuture(Done.done())
        : running.stop(timeout).whenComplete((done, failure) -> warnIfRunning(running));
  }

  private void warnIfRunning(DeliveryEngine stoppedEngine) {
    if (stoppedEngine.stats().inFlight() > 0) {
      LOG.warn(
          "A handler of the consumer '{}' is still running, so it can write after the reset. Let it"
              + " finish before its test ends, for example with awaitConsumers().",
          settings.name());
    }
  }

  /** Starts a new engine after {@link #suspend}. Blocks. */
  void resume() {
    synchronized (this) {
      suspended = false;
    }
    ConsumedService source = service;
    if (source != null) {
      register(source);
    }
  }

  /** Discards the engine. A consumer that an operator has retired keeps its closed one. */
  synchronized CompletableFuture<?> discard() {
    suspended = true;
    DeliveryEngine running = engine;
    engine = problem == null ? null : running;
    return running == null ? CompletableFuture.completedFuture(Done.done()) : running.discard();
  }

  /**
   * Registers again after {@link #discard}, because the database may have lost the registration.
   */
  synchronized void restart() {
    suspended = false;
    ConsumedService source = service;
    if (source != null && engine == null) {
      registerLater(source, Duration.ZERO);
    }
  }

  Optional<String> warning() {
    return Optional.ofNullable(problem);
  }

  ConsumerStats stats() {
    DeliveryEngine running = engine;
    return running == null
        ? new ConsumerStats(settings.name(), settings.service(), 0, 0, 0, 0, 0, 0)
        : running.stats();
  }

  /** Stops the consumer after its deliveries in flight, or after the timeout. */
  synchronized CompletionStage<Done> stop(Duration timeout) {
    stopped = true;
    gate.open(settings.name());
    registered.completeExceptionally(
        new IllegalStateException("The consumer '" + settings.name() + "' has been stopped"));
    DeliveryEngine running = engine;
    return running == null ? CompletableFuture.completedFuture(Done.done()) : running.stop(timeout);
  }
}
