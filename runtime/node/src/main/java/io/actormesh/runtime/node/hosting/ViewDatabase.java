package io.actormesh.runtime.node.hosting;

import io.actormesh.runtime.durable.DurableNode;
import io.actormesh.runtime.durable.NodePersistence;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.state.StoreUnavailableException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The database of a node's views. A guest cannot verify its database before its join, but its
 * stateless services may query views, so it reads through an unverified connection pool. Views
 * start to write only after the verified database is open. Thread-safe.
 */
final class ViewDatabase implements Supplier<StateDatabase> {

  private final DurableNode node;
  private final NodePersistence persistence;
  private final CompletableFuture<?> withoutMajority;
  private @Nullable StateDatabase unverified;

  ViewDatabase(DurableNode node, NodePersistence persistence, CompletionStage<?> withoutMajority) {
    this.node = node;
    this.persistence = persistence;
    this.withoutMajority = withoutMajority.toCompletableFuture();
  }

  @Override
  public StateDatabase get() {
    return persistence.health().database().orElseGet(this::unverified);
  }

  private synchronized StateDatabase unverified() {
    if (!withoutMajority.isDone()) {
      throw new StoreUnavailableException(
          "The node has not opened its database yet", new IllegalStateException());
    }
    if (unverified == null) {
      unverified =
          node.state()
              .store()
              .orElseThrow()
              .unverifiedDatabase(node.system(), node.settings().state());
    }
    return unverified;
  }
}
