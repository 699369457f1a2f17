package io.actormesh.runtime.view;

import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.EventProcessor;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.state.ConsumerBacklog;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.runtime.state.view.ViewStore;
import io.actormesh.runtime.state.view.ViewTable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the status of one version of a view. On a host of the source, it also creates the table,
 * starts the consumer and detects the end of the build. Polls run one after another.
 */
final class ViewMonitor {

  private static final Logger LOG = LoggerFactory.getLogger(ViewMonitor.class);

  private static final Duration FIRST_INTERVAL = Duration.ofMillis(20);
  private static final Duration MAX_INTERVAL = Duration.ofSeconds(2);

  /** The tolerance for the time of a pending event, which comes from another node's clock. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(30);

  /** The maximum number of events of one key that are folded into one write. */
  private static final int MAX_BATCH = 100;

  private final ViewState state;
  private final ViewTable table;
  private final List<Class<?>> eventTypes;
  private final LocalViews.Environment environment;
  private final CompletableFuture<Done> settled = new CompletableFuture<>();
  private @Nullable EventProcessor unstartedWriter;
  private final boolean hosted;
  private final BooleanSupplier hasReadyPredecessor;

  /**
   * A time after all earlier events had become pending and all hosts ran the consumer, or null
   * before that. The build ends when no older event is pending, even if writes never pause.
   */
  private @Nullable Instant buildTarget;

  /** The store's version before the last refresh, or empty if the next must query the status. */
  private Optional<String> version = Optional.empty();

  /** The status at the last refresh. A query can refresh the state too. */
  private ViewStatus status = ViewStatus.ABSENT;

  private volatile @Nullable String problem;
  private volatile boolean stopped;

  /**
   * Creates a monitor without accessing the database.
   *
   * @param writer the processor of the view's events, or null if this node does not host the source
   */
  ViewMonitor(
      View<?> view,
      ViewState state,
      @Nullable EventProcessor writer,
      BooleanSupplier hasReadyPredecessor,
      LocalViews.Environment environment) {
    this.state = state;
    this.table = view.table();
    this.eventTypes = view.eventTypes();
    this.environment = environment;
    this.unstartedWriter = writer;
    this.hasReadyPredecessor = hasReadyPredecessor;
    this.hosted = writer != null;
  }

  /**
   * Starts polling. The stage completes after the first poll. It fails if the declaration conflicts
   * with the database, but not if the database is unreachable.
   */
  CompletionStage<Done> start() {
    return poll(FIRST_INTERVAL)
        .handle(
            (done, failure) -> {
              if (StageFailures.unwrapOrNull(failure) instanceof IllegalArgumentException invalid) {
                throw invalid;
              }
              return Done.getInstance();
            });
  }

  /** Returns a stage that completes when this node has no build to wait for. */
  CompletionStage<Done> whenSettled() {
    return settled;
  }

  /** Returns a problem that needs the attention of an operator. */
  Optional<String> warning() {
    return Optional.ofNullable(problem);
  }

  void stop() {
    stopped = true;
  }

  private CompletionStage<Done> poll(Duration interval) {
    return CompletableFuture.supplyAsync(this::refresh, environment.blocking())
        .thenCompose(this::checkBuild)
        .whenComplete(
            (done, failure) -> {
              report(StageFailures.unwrapOrNull(failure));
              if (failure != null || !hosted || state.status() != ViewStatus.BUILDING) {
                settled.complete(Done.getInstance());
              }
              scheduleNext(interval);
            });
  }

  private void scheduleNext(Duration interval) {
    if (version.isPresent() && interval.equals(MAX_INTERVAL)) {
      awaitChange();
      return;
    }
    Duration longer = interval.plus(interval.dividedBy(4));
    Duration next = settled.isDone() && state.status() == ViewStatus.READY ? MAX_INTERVAL : longer;
    environment
        .timers()
        .schedule(
            interval,
            () -> {
              if (!stopped) {
                var unused = poll(next.compareTo(MAX_INTERVAL) < 0 ? next : MAX_INTERVAL);
              }
            });
  }

  /** Polls again when a check of the database shows another version, or none. */
  private void awaitChange() {
    var unused =
        environment
            .timers()
            .completeOnTimeout(state.consumers().nextCheck(), false, ConsumerStore.CHECK_TIMEOUT)
            .thenRun(this::onChecked);
  }

  private void onChecked() {
    if (stopped) {
      return;
    }
    if (version.equals(state.store().version()) && state.status() == status) {
      awaitChange();
    } else {
      var unused = poll(MAX_INTERVAL);
    }
  }

  private ViewState.Snapshot refresh() {
    version = Optional.empty();
    EventProcessor writer = unstartedWriter;
    if (writer != null) {
      state.store().create(table);
      ConsumerSettings settings =
          ConsumerSettings.builtIn(table.consumer(), table.service(), true)
              .withConcurrency(ViewWriter.MAX_KEYS)
              .withMaxBatch(MAX_BATCH)
              .withDerivedTable(ViewStore.derivedTable(table));
      var unused = environment.consumers().add(settings, eventTypes, writer);
      unstartedWriter = null;
    }
    Optional<String> before = state.store().version();
    ViewState.Snapshot snapshot = state.refresh();
    status = snapshot.status();
    // The end of a build depends on more than the version.
    version = hosted && status == ViewStatus.BUILDING ? Optional.empty() : before;
    return snapshot;
  }

  private CompletionStage<Done> checkBuild(ViewState.Snapshot snapshot) {
    RegisteredConsumer consumer = snapshot.consumer();
    if (!hosted
        || snapshot.status() != ViewStatus.BUILDING
        || consumer == null
        || !consumer.active()) {
      return CompletableFuture.completedFuture(Done.getInstance());
    }
    return environment
        .consumers()
        .statusWithoutCounts()
        .thenApplyAsync(
            all -> {
              if (!runsOnAllHosts(all)) {
                buildTarget = null;
              } else if (hasReachedTarget(consumer) && state.store().markBuilt(table)) {
                LOG.info("The {} has been built and is ready.", table);
                var unused = state.refresh();
              }
              return Done.getInstance();
            },
            environment.blocking());
  }

  /** A host without the consumer would leave the rows of its keys out of date. */
  private boolean runsOnAllHosts(List<ConsumerStatus> all) {
    return all.stream()
        .anyMatch(status -> status.name().equals(table.consumer()) && status.missingOn().isEmpty());
  }

  private boolean hasReachedTarget(RegisteredConsumer consumer) {
    Instant target =
        buildTarget == null ? environment.clock().instant().plus(MAX_CLOCK_SKEW) : buildTarget;
    buildTarget = target;
    ConsumerBacklog backlog = state.consumers().backlog(consumer);
    // Parked keys delay a version only while an earlier one, which has their rows, answers queries.
    if (backlog.failingKeys() > 0 && !hasReadyPredecessor.getAsBoolean()) {
      return !state.consumers().hasProgressingEvents(consumer, target);
    }
    return !backlog.truncated() && backlog.oldest().map(target::isBefore).orElse(true);
  }

  private void report(@Nullable Throwable failure) {
    if (stopped || failure instanceof StoreUnavailableException) {
      // The node's database check reports an outage.
      return;
    }
    String latest = null;
    if (failure != null) {
      latest = "The " + table + " is unusable: " + failure.getMessage();
    } else if (state.status() == ViewStatus.REFUSED) {
      latest = state.explain() + ".";
    }
    if (latest != null && !latest.equals(problem)) {
      LOG.error("{}", latest);
    }
    problem = latest;
  }
}
