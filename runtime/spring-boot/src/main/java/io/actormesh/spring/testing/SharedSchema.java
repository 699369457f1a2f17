package io.actormesh.spring.testing;

import io.actormesh.membership.database.DatabaseClient;
import io.actormesh.membership.database.DatabaseInstance;
import io.actormesh.membership.database.DatabaseReport;
import io.actormesh.runtime.durable.StateReset;
import io.actormesh.runtime.node.hosting.DurableParts;
import io.actormesh.runtime.node.parts.NodeParts;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * The operations with which the meshes of a test suite take turns on one database schema. They must
 * not be called concurrently.
 */
final class SharedSchema {

  /** The maximum wait for handlers, which an earlier test may have left blocked. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final NodeParts node;

  SharedSchema(NodeParts node) {
    this.node = node;
  }

  /** Lets other nodes of this JVM form a mesh with this node's services on its database. */
  void allowMeshesOfThisJvm() {
    node.membership().database().ifPresent(DatabaseClient::tolerateMeshesOfThisJvm);
  }

  /** Returns whether the other node belongs to another mesh, and uses the same schema. */
  boolean competesWith(SharedSchema other) {
    if (node.id().equals(other.node.id())
        || node.membership().view().member(other.node.id()).isPresent()) {
      return false;
    }
    String url = node.settings().state().url();
    return (!url.isEmpty() && url.equals(other.node.settings().state().url()))
        || instance().flatMap(own -> other.instance().filter(own::isSameAs)).isPresent();
  }

  private Optional<DatabaseInstance> instance() {
    return node.membership()
        .database()
        .flatMap(DatabaseClient::report)
        .map(DatabaseReport::instance);
  }

  /**
   * Stops delivering events and reminders, and passivates the persistent entities, whose timers
   * could otherwise write. The node still serves calls.
   */
  CompletionStage<?> suspend() {
    StateReset steps = steps();
    return steps
        .suspendDeliveries()
        .thenCompose(done -> whenRemindersAreSent(steps))
        .thenCompose(done -> passivate(steps));
  }

  /**
   * Passivates the entities that have started since {@link #suspend}, and resumes the deliveries.
   */
  CompletionStage<?> resume() {
    StateReset steps = steps();
    return passivate(steps)
        .thenRunAsync(
            () -> {
              steps.resumeEntities();
              steps.resumeConsumers();
            },
            steps.node().blocking());
  }

  private StateReset steps() {
    DurableParts durable = node.durable();
    return new StateReset(
        durable.node, durable.persistence, durable.consumers, durable.keyed.storingOwnerships());
  }

  private CompletionStage<Done> passivate(StateReset steps) {
    CompletableFuture<Done> stopped =
        steps.passivateEntities().handle((done, failure) -> Done.done()).toCompletableFuture();
    return node.timers().completeOnTimeout(stopped, Done.done(), TIMEOUT);
  }

  private CompletionStage<Done> whenRemindersAreSent(StateReset steps) {
    CompletableFuture<Done> sent = new CompletableFuture<>();
    pollReminders(steps, sent);
    return node.timers().completeOnTimeout(sent, Done.done(), TIMEOUT);
  }

  private void pollReminders(StateReset steps, CompletableFuture<Done> sent) {
    if (sent.isDone() || steps.hasSentReminders()) {
      sent.complete(Done.done());
    } else {
      node.timers().schedule(POLL_INTERVAL, () -> pollReminders(steps, sent));
    }
  }
}
