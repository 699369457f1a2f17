package io.actormesh.testkit;

import com.typesafe.config.ConfigOrigin;
import io.actormesh.runtime.durable.StateReset;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.testkit.MeshClusterBuilder.Spec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The reset of a mesh's stored state. All methods block. */
final class MeshReset {

  private static final String URL = "actormesh.state.url";

  /** The number of consecutive checks that must find the mesh idle and its database empty. */
  private static final int EMPTY_CHECKS = 2;

  private final List<StateReset> nodes;
  private final ConditionWait waiter;
  private int emptyChecks;

  private MeshReset(List<StateReset> nodes, ConditionWait waiter) {
    this.nodes = nodes;
    this.waiter = waiter;
  }

  /**
   * Resets the state of the running nodes.
   *
   * @param running the nodes by index
   */
  static void run(Spec spec, Map<Integer, MeshNode> running, ConditionWait waiter) {
    running.forEach((index, node) -> requireTestDatabase(spec, index, node));
    new MeshReset(running.values().stream().map(MeshNode::stateReset).toList(), waiter).run();
  }

  private static void requireTestDatabase(Spec spec, int index, MeshNode node) {
    StateReset reset = node.stateReset();
    if (reset.database().isEmpty()) {
      if (!reset.node().state().types().isEmpty() && reset.node().state().store().isEmpty()) {
        throw new IllegalStateException(
            "Cannot reset the stored state: pekko.persistence.journal.plugin is set (expected: the"
                + " journal of actormesh.state). Clear that journal in the test.");
      }
      return;
    }
    String url = reset.node().application().getString(URL);
    // The test kit's default overrides application.conf, but an include or a substitution in the
    // test's settings can still copy the URL from there.
    ConfigOrigin origin = spec.config().getValue(URL).origin();
    boolean inSettings =
        url.equals(spec.config().getString(URL))
            && origin.resource() == null
            && origin.url() == null;
    boolean inVariables = url.equals(spec.environment().apply(index).get("MESH_STATE_URL"));
    if (url.isEmpty() || !(inSettings || inVariables)) {
      throw new IllegalStateException(
          "Refusing to reset the database "
              + reset.node().settings().state()
              + " (expected: the test kit's in-memory database, or a URL that the test sets). Set "
              + URL
              + " in the config of @MeshTest or MeshCluster.builder(), or in the properties of"
              + " @SpringBootTest, without reading it from a configuration file.");
    }
  }

  private void run() {
    try {
      onAll("the consumers to stop", StateReset::suspendDeliveries);
      waiter.await("the reminders to stop", this::checkReminders);
      onAll("the entities to stop", StateReset::passivateEntities);
      nodes.forEach(StateReset::stopEntities);
      waiter.await("the deletion of the stored state", this::clear);
    } finally {
      nodes.forEach(StateReset::resumeEntities);
      nodes.forEach(StateReset::resumeConsumers);
    }
  }

  private void onAll(String description, Function<StateReset, CompletionStage<?>> step) {
    waiter.await(
        description,
        CompletableFuture.allOf(
            nodes.stream()
                .map(node -> step.apply(node).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new)));
  }

  private Optional<String> checkReminders() {
    return nodes.stream().allMatch(StateReset::hasSentReminders)
        ? Optional.empty()
        : Optional.of("a reminder is still in flight");
  }

  /** Deletes repeatedly, because the last write of a stopped entity can still commit. */
  private Optional<String> clear() {
    if (!nodes.stream().allMatch(StateReset::isIdle)) {
      return Optional.of("an entity or a database operation is still running");
    }
    boolean empty = true;
    for (StateReset node : nodes) {
      empty &= node.database().map(StateDatabase::clear).orElse(true);
    }
    emptyChecks = empty ? emptyChecks + 1 : 0;
    return emptyChecks >= EMPTY_CHECKS
        ? Optional.empty()
        : Optional.of(
            "rows are still written, or an incomplete consumer registration retains them");
  }
}
