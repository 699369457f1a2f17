package io.actormesh.it.checker;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.it.checker.History.Destination;
import io.actormesh.it.checker.History.Write;
import io.actormesh.test.EarlierRelease;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.UsesRelease;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.jvm.JvmNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Adds consumers, a view, a topic and deduplication to a cluster of commit 74b6f80b in a rolling
 * update, while a client writes. The long form then rolls back, and updates again.
 */
@Tag("full")
@StartsJvms
class EventsUpgradeTest {

  private static final int ACCOUNTS = 24;
  private static final int WRITE_INTERVAL_MILLIS = 10;

  private final ExecutorService background = Executors.newSingleThreadExecutor();
  private final Queue<Write> acknowledged = new ConcurrentLinkedQueue<>();
  private volatile boolean stopped;

  @AfterEach
  void stopClient() {
    background.shutdownNow();
  }

  @Test
  @UsesRelease("74b6f80b")
  void eventsOfOneOldNodeAreNeitherMissedNorAppliedTwice(
      EarlierRelease release, @TempDir Path directory) throws Exception {
    upgrade(release, directory, 1, false);
  }

  @Tag("soak")
  @Test
  @UsesRelease("74b6f80b")
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void eventsOfOldNodesAreNeitherMissedNorAppliedTwice(
      EarlierRelease release, @TempDir Path directory) throws Exception {
    upgrade(release, directory, 3, true);
  }

  private void upgrade(EarlierRelease release, Path directory, int nodes, boolean rollBack)
      throws Exception {
    String[] released = release.jvmOptionsFor(ReleasedNode.class, Account.class);
    DeliveryLog log = new DeliveryLog(directory);
    try (Deployment deployment = new Deployment(PostgresDatabase.create(), log)) {
      Run run = Run.of(deployment, log, 0);
      try (Checker checker = new Checker(run)) {
        check(checker, run, released, nodes, rollBack);
      } catch (Exception | AssertionError failure) {
        System.out.println(deployment.logs());
        throw new AssertionError("Failed requests: " + run.client().errors(), failure);
      }
    }
  }

  private void check(Checker checker, Run run, String[] released, int nodes, boolean rollBack)
      throws Exception {
    Deployment deployment = run.deployment();
    deployment.useReleasedLibrary(ReleasedNode.class, released);
    deployment.startCluster(nodes);
    Future<?> client = background.submit(() -> write(run.client()));
    awaitWrites(run);

    deployment.useCurrentLibrary();
    JvmNode firstReplaced = deployment.nodes().get(0);
    deployment.addNode();
    Set<String> beforeRegistration = Set.copyOf(acknowledged.stream().map(Write::id).toList());
    awaitWrites(run);
    deployment.drain(firstReplaced);
    replace(run, deployment.nodes().subList(0, nodes - 1));
    if (rollBack) {
      rollBackAndUpdateAgain(run, released);
    }
    awaitWrites(run);
    stopped = true;
    client.get(60, SECONDS);

    Client.Response first = run.client().deposit("account0", "repeated");
    assertThat(run.client().deposit("account0", "repeated")).isEqualTo(first);
    acknowledged.add(acknowledgement("account0", "repeated", first));
    run.awaitCondition("an empty backlog", () -> run.client().pendingEvents() == 0);

    History history = checker.history(List.copyOf(acknowledged));
    System.out.println("RESULT upgrade from 74b6f80b: " + acknowledged.size() + " writes");
    assertThat(run.client().errors()).isEmpty();
    assertThat(Verifier.verify(allowOmission(history, beforeRegistration))).isEmpty();
  }

  private void rollBackAndUpdateAgain(Run run, String[] released) throws Exception {
    Deployment deployment = run.deployment();
    deployment.useReleasedLibrary(ReleasedNode.class, released);
    replace(run, deployment.nodes());
    awaitWrites(run);
    StoredData data = new StoredData(deployment.database());
    assertThat(data.value("select count(*) from actormesh_pending")).isNotEqualTo("0");

    deployment.useCurrentLibrary();
    replace(run, deployment.nodes());
  }

  /** Writes without idempotency keys, which clients may use only after the update. */
  private boolean write(Client client) throws Exception {
    for (int i = 0; !stopped; i++) {
      String account = "account" + i % ACCOUNTS;
      Client.Response response = client.depositWithoutKey(account, "w" + i);
      if (response.ok()) {
        acknowledged.add(acknowledgement(account, "w" + i, response));
      }
      Thread.sleep(WRITE_INTERVAL_MILLIS);
    }
    return true;
  }

  private static Write acknowledgement(String account, String id, Client.Response response)
      throws Exception {
    long sequenceNumber = response.json().path("sequenceNumber").asLong();
    return new Write(id, account, 1, List.of(sequenceNumber), false, Set.of());
  }

  private void awaitWrites(Run run) {
    int before = acknowledged.size();
    run.awaitCondition("writes to all accounts", () -> acknowledged.size() > before + ACCOUNTS);
  }

  private void replace(Run run, List<JvmNode> nodes) {
    for (JvmNode node : nodes) {
      run.deployment().addNode();
      awaitWrites(run);
      run.deployment().drain(node);
    }
  }

  /** Lets the consumers omit the given writes. The view must still contain all of them. */
  private static History allowOmission(History history, Set<String> writes) {
    return new History(
        history.writes(),
        history.journal(),
        history.destinations().stream()
            .map(
                each ->
                    each.name().startsWith("view")
                        ? each
                        : new Destination(each.name(), each.guarantee(), each.received(), writes))
            .toList());
  }
}
