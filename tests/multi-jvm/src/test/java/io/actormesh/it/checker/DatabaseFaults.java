package io.actormesh.it.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.test.database.PostgresServer;

/** The faults that stop the database. Each method returns the evidence that its fault occurred. */
final class DatabaseFaults {

  private DatabaseFaults() {}

  /** Crashes the server under load, and starts it again after requests have failed. */
  static String restart(Run run) throws Exception {
    PostgresServer database = run.deployment().server();
    String unavailable = FailureCode.STATE_UNAVAILABLE.code();
    int failedBefore = run.client().errors(unavailable);
    int logLength = database.log().length();
    database.crash();
    run.awaitCondition(
        "failed requests", () -> run.client().errors(unavailable) >= failedBefore + 20);
    database.startProcess();
    assertThat(database.log().substring(logLength)).contains("automatic recovery in progress");
    return "PostgreSQL ran crash recovery; %d requests failed with %s"
        .formatted(run.client().errors(unavailable) - failedBefore, unavailable);
  }

  /**
   * Kills all nodes while events are pending, restores a dump into a new server, and starts a new
   * cluster on it. The new server's transaction IDs are lower than those of the old server.
   */
  static String dumpAndRestore(Run run) throws Exception {
    Deployment deployment = run.deployment();
    var names = NodeFaults.names(deployment.nodes());
    run.stallHandlers(names);
    deployment.nodes().forEach(deployment::kill);
    StoredData previous = new StoredData(deployment.database());
    String previousServer = previous.value("select system_identifier from pg_control_system()");
    long previousTransaction = Long.parseLong(previous.value("select txid_current()"));

    deployment.moveDatabase();

    StoredData restored = new StoredData(deployment.database());
    assertThat(restored.value("select system_identifier from pg_control_system()"))
        .isNotEqualTo(previousServer);
    long transaction = Long.parseLong(restored.value("select txid_current()"));
    assertThat(transaction).isLessThan(previousTransaction);
    deployment.startCluster();
    return "the transaction ID fell from %d to %d; %d unacknowledged deliveries were repeated"
        .formatted(previousTransaction, transaction, run.awaitRedelivery(names));
  }
}
