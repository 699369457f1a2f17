package io.actormesh.runtime.node.parts;

import io.actormesh.runtime.node.process.StartedParts;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.Metered;
import io.actormesh.runtime.telemetry.MetricSource;
import io.actormesh.runtime.telemetry.NodeWarning;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/**
 * The actions that the features of one node have registered. They are registered on one thread
 * before the first startup step.
 */
public final class FeatureHooks {

  /**
   * The phases of startup, in order. A node without a majority runs only {@link #OPENING} before it
   * is ready, and the other phases after its join.
   */
  public enum Phase {
    /** The node has joined the cluster. */
    JOINED,
    /** The services start. */
    HOSTING,
    /** The services have started, and the guardian has not. */
    HOSTED,
    /** The guardian has started, and the ports for clients open. */
    OPENING,
    /** The node can call its own services. */
    CALLABLE
  }

  public record Step(Phase phase, String name, Supplier<? extends CompletionStage<?>> action) {}

  public record Source<T>(String name, Supplier<T> value) {}

  /** The components to stop when the node terminates for any reason. */
  public final StartedParts started;

  public final List<Step> steps = new ArrayList<>();
  public final List<Source<Optional<String>>> readiness = new ArrayList<>();
  public final List<Source<List<NodeWarning>>> warnings = new ArrayList<>();
  public final List<Function<Duration, CompletionStage<Done>>> drains = new ArrayList<>();
  public final List<Runnable> removals = new ArrayList<>();

  /** The reason why the node's database is unavailable, if it has one. */
  public volatile Supplier<Optional<String>> databaseProblem = Optional::empty;

  /** The problems that only a restart of the node can resolve. */
  public volatile Supplier<List<String>> livenessFailures = List::of;

  private final CallMetrics metrics;

  public FeatureHooks(StartedParts started, CallMetrics metrics) {
    this.started = started;
    this.metrics = metrics;
  }

  /** Adds a startup step. Its name is a verb phrase that completes "Failed to". */
  public void onStart(Phase phase, String name, Supplier<? extends CompletionStage<?>> action) {
    steps.add(new Step(phase, name, action));
  }

  /** Adds a source of the reason why the node is not ready. */
  public void readiness(String name, Supplier<Optional<String>> reason) {
    readiness.add(new Source<>(name, reason));
  }

  /** Adds a source of warnings that anybody may read. It must not block or throw. */
  public void warnings(String name, Supplier<List<String>> source) {
    detailedWarnings(name, () -> NodeWarning.ofAll(source.get()));
  }

  /** Adds a source of warnings that have a kind or private details. It must not block or throw. */
  public void detailedWarnings(String name, Supplier<List<NodeWarning>> source) {
    warnings.add(new Source<>(name, source));
  }

  /** Adds statistics that both the metrics and the admin API show. */
  public <T> void metric(MetricSource<T> source, Supplier<T> value) {
    metrics.sources().register(source, value);
  }

  public void metrics(Metered component) {
    metrics.add(component);
  }

  /** Adds a certificate on which a port depends. */
  public void certificate(String purpose, Supplier<Optional<Instant>> expiry) {
    metrics.certificates().add(purpose, expiry);
  }

  /**
   * Adds the actions for leaving the cluster.
   *
   * @param drain receives the remaining drain time, after the ingress has closed and while the
   *     node's services still accept calls
   * @param removal runs instead if the cluster has removed the node
   */
  public void onLeave(Function<Duration, CompletionStage<Done>> drain, Runnable removal) {
    drains.add(drain);
    removals.add(removal);
  }
}
