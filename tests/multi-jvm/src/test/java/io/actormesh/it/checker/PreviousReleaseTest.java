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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Updates a cluster of an earlier release to this build and rolls it back, one node at a time,
 * while clients write. Each release continues with the entities, pending events, idempotency keys,
 * view and topic that the other has stored.
 */
@Tag("extended")
@StartsJvms
class PreviousReleaseTest {

  private static final int REPEATED_WRITES = 25;

  @Test
  @UsesRelease("73f62d39")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void updateAndRollbackLoseNoRequestOrEvent(EarlierRelease release, @TempDir Path directory)
      throws Exception {
    // Even a single node shares the mesh with its replacement before it drains.
    update(release, directory, Tier.isFull() ? 2 : 1, true);
  }

  @Tag("full")
  @Test
  @UsesRelease("eac72bf0")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void updateFromPreview6AndRollbackLoseNoRequestOrEvent(
      EarlierRelease release, @TempDir Path directory) throws Exception {
    update(release, directory, 2, true);
  }

  @Tag("full")
  @Test
  @UsesRelease("10c997d0")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void updateFromPreview5AndRollbackLoseNoRequestOrEvent(
      EarlierRelease release, @TempDir Path directory) throws Exception {
    update(release, directory, 2, true);
  }

  @Tag("soak")
  @Test
  @UsesRelease("de42a1c3")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void updateFromPreview4AndRollbackLoseNoRequestOrEvent(
      EarlierRelease release, @TempDir Path directory) throws Exception {
    update(release, directory, 2, true);
  }

  @Tag("full")
  @Test
  @UsesRelease("ad6db57e")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void updateFromOlderReleaseLosesNoRequestOrEvent(EarlierRelease release, @TempDir Path directory)
      throws Exception {
    update(release, directory, 1, false);
  }

  @Tag("soak")
  @Test
  @UsesRelease("ad6db57e")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void updateFromOlderReleaseAndRollbackLoseNoRequestOrEvent(
      EarlierRelease release, @TempDir Path directory) throws Exception {
    update(release, directory, 2, true);
  }

  private static void update(EarlierRelease release, Path directory, int nodes, boolean rollBack)
      throws Exception {
    DeliveryLog log = new DeliveryLog(directory);
    try (Deployment deployment = new Deployment(PostgresDatabase.create(), log)) {
      Run run = Run.of(deployment, log, 0);
      try (Checker checker = new Checker(run)) {
        check(checker, run, release, nodes, rollBack);
      } catch (Exception | AssertionError failure) {
        System.out.println(deployment.logs());
        throw new AssertionError("Failed requests: " + run.client().errors(), failure);
      }
    }
  }

  private static void check(
      Checker checker, Run run, EarlierRelease release, int nodes, boolean rollBack)
      throws Exception {
    String[] released = release.jvmOptionsFor(CheckerNode.class, Account.class, DeliveryLog.class);
    Deployment deployment = run.deployment();
    deployment.useReleasedLibrary(CheckerNode.class, released);
    deployment.startCluster(nodes);
    run.workload().start();
    run.awaitProgress();

    deployment.useCurrentLibrary();
    replaceNodes(run);
    if (rollBack) {
      deployment.useReleasedLibrary(CheckerNode.class, released);
      replaceNodes(run);
    }

    List<Write> writes = run.workload().stop();
    run.awaitCondition("an empty backlog", () -> run.client().pendingEvents() == 0);
    System.out.println(
        "RESULT update from %s%s: %d writes"
            .formatted(release.commit(), rollBack ? " and rollback" : "", writes.size()));
    assertThat(Verifier.verify(checker.history(writes))).isEmpty();
    assertThat(run.client().errors()).isEmpty();
  }

  private static void replaceNodes(Run run) throws Exception {
    for (JvmNode node : run.deployment().nodes()) {
      run.deployment().addNode();
      run.deployment().drain(node);
      run.workload().repeatEarlierWrites(REPEATED_WRITES);
      run.awaitProgress();
    }
  }
}
