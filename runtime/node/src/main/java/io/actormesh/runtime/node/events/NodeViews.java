package io.actormesh.runtime.node.events;

import io.actormesh.runtime.events.Consumers;
import io.actormesh.runtime.events.delivery.DeliveryEnvironment;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.node.NodePlan;
import io.actormesh.runtime.node.StartException;
import io.actormesh.runtime.node.keyed.NodePersistence;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.state.StoreUnavailableException;
import io.actormesh.runtime.view.LocalViews;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** Connects the views of a node to its database, its consumers and its lifecycle. Thread-safe. */
public final class NodeViews {

  /** Queries use at most a third of the connections, so that they cannot starve the journal. */
  private static final int CONNECTIONS_PER_QUERY_THREAD = 3;

  private final NodePlan plan;
  private final NodePersistence persistence;
  private final LocalViews local;

  /** Creates the views without accessing the database. */
  public NodeViews(
      ActorSystem<?> system,
      NodePlan plan,
      NodePersistence persistence,
      Consumers consumers,
      DeliveryEnvironment environment,
      Executor callbacks) {
    this.plan = plan;
    this.persistence = persistence;
    this.local =
        new LocalViews(
            plan.views(),
            service -> ConsumerFindings.find(plan.hostings(), service).isPresent(),
            new LocalViews.Environment(
                this::database,
                consumers,
                environment.ticker(),
                environment.clock(),
                environment.timer(),
                system.dispatchers().lookup(DispatcherSelector.blocking()),
                callbacks,
                Math.max(1, plan.settings().state().connections() / CONNECTIONS_PER_QUERY_THREAD)));
  }

  private StateDatabase database() {
    return persistence
        .health()
        .database()
        .orElseThrow(
            () ->
                new StoreUnavailableException(
                    "The node has not opened its database yet", new IllegalStateException()));
  }

  public LocalViews local() {
    return local;
  }

  /**
   * Opens the database and prepares the views. This runs before the services start, so that a node
   * with an invalid view fails without having taken over any partition.
   */
  public CompletionStage<Done> start() {
    if (plan.views().isEmpty()) {
      return CompletableFuture.completedFuture(Done.getInstance());
    }
    return persistence
        .prepare()
        .thenCompose(prepared -> local.start().exceptionally(NodeViews::failStart));
  }

  private static Done failStart(Throwable failure) {
    Throwable cause = StageFailures.unwrap(failure);
    throw new StartException(
        "Failed to prepare the views.",
        List.of(String.valueOf(cause == null ? null : cause.getMessage())),
        cause);
  }

  /** Stops the polling and the threads of the views. */
  public CompletionStage<Done> stop() {
    local.close();
    return CompletableFuture.completedFuture(Done.getInstance());
  }
}
