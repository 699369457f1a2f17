package io.actormesh.runtime.external;

import io.actormesh.membership.MembershipException;
import io.actormesh.runtime.client.ExternalDestination;
import io.actormesh.runtime.config.ExternalSettings;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the instances of an external service periodically or, if its source can watch them,
 * continuously. After a failed lookup, the previous result stays in use. Lookups run one at a time.
 * Thread-safe.
 */
final class DiscoveryPoller implements ExternalDestination.Discovery {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(DiscoveryPoller.class);

  /** The limit for a lookup whose source fails to apply its own timeouts. */
  private static final Duration MAX_LOOKUP_TIME = Duration.ofMinutes(1);

  private final ExternalSettings settings;
  private final InstanceSource source;
  private final Consumer<List<ExternalInstance>> listener;
  private final boolean configured;
  private final LookupSchedule schedule;
  private final Timers timers;
  private volatile boolean pending = true;
  private volatile long firstResultNanos;
  private volatile @Nullable String failure;
  private volatile @Nullable List<ExternalInstance> result;
  private volatile boolean degraded;
  private volatile boolean used;
  private volatile boolean closed;

  /**
   * Creates a poller.
   *
   * @param configured whether the service has its own section. Any other service is looked up only
   *     while it is being called, because an application may use any number of names
   */
  DiscoveryPoller(
      ExternalSettings settings,
      InstanceSource source,
      Consumer<List<ExternalInstance>> listener,
      boolean configured,
      RandomGenerator random,
      Timers timers) {
    this.schedule = new LookupSchedule(settings.lookupInterval(), random);
    this.settings = settings;
    this.source = source;
    this.listener = listener;
    this.configured = configured;
    this.timers = timers;
  }

  void start() {
    lookUp();
  }

  void close() {
    closed = true;
  }

  private void poll() {
    if (closed) {
      return;
    }
    if (configured || used || result == null) {
      used = false;
      lookUp();
    } else {
      timers.schedule(settings.lookupInterval(), this::poll);
    }
  }

  private void lookUp() {
    long startNanos = timers.nowNanos();
    CompletionStage<List<ExternalInstance>> lookup;
    try {
      lookup = source.lookUp();
    } catch (RuntimeException e) {
      lookup = CompletableFuture.failedFuture(e);
    }
    var unused =
        timers
            .orTimeout(lookup.toCompletableFuture().copy(), MAX_LOOKUP_TIME)
            .thenApply(this::publish)
            .whenComplete(
                (changed, thrown) ->
                    onCompleted(
                        thrown,
                        thrown == null
                            ? schedule.afterResult(
                                source.isWatching(),
                                changed,
                                Duration.ofNanos(timers.nowNanos() - startNanos))
                            : schedule.afterFailure(
                                thrown.getCause() instanceof MembershipException known
                                    ? known.retryAfter()
                                    : Duration.ZERO)));
  }

  /** Passes a result to the listener if it has changed, and returns whether it has. */
  private boolean publish(List<ExternalInstance> instances) {
    boolean changed = !instances.equals(result);
    if (changed) {
      listener.accept(instances);
      result = instances;
    }
    return changed;
  }

  private void onCompleted(@Nullable Throwable thrown, Duration delay) {
    String previous = failure;

    failure = thrown == null ? null : describe(thrown);
    if (pending) {
      firstResultNanos = timers.nowNanos();
      pending = false;
    }
    if (closed) {
      return;
    }
    if (previous == null) {
      warning().ifPresent(text -> LOG.warn("{}", text));
    } else if (thrown == null) {
      LOG.info("Service discovery of {} has recovered", settings.service());
    }
    List<String> problems = sourceWarnings();
    if (!degraded) {
      problems.forEach(text -> LOG.warn("{}", text));
    }
    degraded = !problems.isEmpty();
    if (settings.endpoints().isEmpty()) {
      timers.schedule(delay, this::poll);
    }
  }

  private static String describe(Throwable thrown) {
    Throwable cause = StageFailures.unwrap(thrown);
    String text =
        cause instanceof MembershipException
            ? String.valueOf(cause.getMessage())
            : cause.toString();
    return text.endsWith(".") ? text : text + ".";
  }

  /** Returns the reasons why successful lookups are incomplete or late. */
  List<String> sourceWarnings() {
    return source.warnings().stream()
        .map(text -> "Service discovery of " + settings.service() + " is impaired. " + text)
        .toList();
  }

  /** Returns a warning if the latest lookup failed. */
  Optional<String> warning() {
    return Optional.ofNullable(failure)
        .map(
            cause ->
                "Service discovery of the external service "
                    + settings.service()
                    + " failed"
                    + (result != null ? ", so the last known instances are used: " : ": ")
                    + cause);
  }

  @Override
  public boolean wasPendingAt(long nanos) {
    return pending || nanos - firstResultNanos <= 0;
  }

  @Override
  public String describeEmptyResult() {
    String cause = failure;
    return cause == null
        ? "Service discovery (" + settings.discovery() + ") returned no addresses."
        : "Service discovery failed: " + cause;
  }

  @Override
  public void markUsed() {
    // The flag is read first, so that concurrent calls do not contend for its cache line.
    if (!used) {
      used = true;
    }
  }
}
