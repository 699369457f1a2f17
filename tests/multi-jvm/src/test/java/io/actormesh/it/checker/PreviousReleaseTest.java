package io.actormesh.it.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.it.checker.History.Write;
import io.actormesh.test.EarlierRelease;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.Tier;
import io.actormesh.test.UsesRelease;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.jvm.JvmNode;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Updates a mesh of the previous release to this build and rolls it back, one node at a time, while
 * clients write to entities and run workflows. PostgreSQL is the arbiter and the only discovery
 * method. No request may fail, not even once. Each release continues with the entities, pending
 * events, idempotency keys, view and topic that the other has stored. Workflow instances continue
 * through the update, and finish before the rollback, as the changelog requires.
 */
@Tag("extended")
@StartsJvms
class PreviousReleaseTest {

  private static final int REPEATED_WRITES = 25;
  private static final Pattern VOTER = Pattern.compile("(?m)^mesh_cluster_arbiter_up.* 1(\\.0)?$");

  @Test
  @UsesRelease
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void updateAndRollbackLoseNoCallEventOrWorkflowStep(
      EarlierRelease release, @TempDir Path directory) throws Exception {
    DeliveryLog log = new DeliveryLog(directory);
    try (Deployment deployment = new Deployment(PostgresDatabase.create(), log)) {
      Run run = Run.of(deployment, log, 0);
      try (Checker checker = new Checker(run)) {
        check(checker, run, release);
      } catch (Exception | AssertionError failure) {
        System.out.println(deployment.logs());
        throw new AssertionError("Failed requests: " + run.client().errors(), failure);
      }
    }
  }

  private static void check(Checker checker, Run run, EarlierRelease release) throws Exception {
    String[] released =
        release.jvmOptionsFor(
            OrdersNode.class, CheckerNode.class, Account.class, DeliveryLog.class);
    Deployment deployment = run.deployment();
    deployment.useArbiter();
    deployment.useApplication(OrdersNode.class, released);
    // Even a single node shares the mesh with its replacement before it drains.
    deployment.startCluster(Tier.isFull() ? 2 : 1);
    awaitVoters(run);
    run.workload().start();
    try (Orders orders = new Orders(run)) {
      run.awaitProgress();

      deployment.useApplication(OrdersNode.class);
      orders.placeWaitingOrders();
      replaceNodes(run);
      orders.finishWaitingOrders();
      int orderCount = orders.stop();

      deployment.useApplication(OrdersNode.class, released);
      replaceNodes(run);
      orders.placeWaitingOrders();
      orders.finishWaitingOrders();

      List<Write> writes = run.workload().stop();
      run.awaitEmptyBacklog();
      System.out.printf(
          "RESULT update from %s and rollback: %d writes, %d workflow instances%n",
          release.commit(), writes.size(), orderCount);
      assertThat(run.client().errors()).isEmpty();
      assertThat(Verifier.verify(checker.history(writes))).isEmpty();
      orders.assertEffects();
    }
  }

  private static void replaceNodes(Run run) throws Exception {
    for (JvmNode node : run.deployment().nodes()) {
      run.deployment().addNode();
      awaitVoters(run);
      run.deployment().drain(node);
      run.workload().repeatEarlierWrites(REPEATED_WRITES);
      run.awaitProgress();
    }
  }

  /** Waits until each node has a vote in the arbiter, which only a voter can give to a new node. */
  private static void awaitVoters(Run run) {
    for (JvmNode node : run.deployment().nodes()) {
      run.awaitCondition(
          "the vote of " + node,
          () -> VOTER.matcher(run.client().admin(node, "/metrics").body()).find());
    }
  }
}
