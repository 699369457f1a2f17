package io.actormesh.it.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.test.database.PostgresServer;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.jvm.JvmNode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** The faults that stop the database. Each method returns the evidence that its fault occurred. */
final class DatabaseFaults {

  private static final String UNAVAILABLE = FailureCode.STATE_UNAVAILABLE.code();
  private static final int FAILURES_PER_OUTAGE = 20;

  /** The size of a restored mesh, which needs a majority after the loss of a node. */
  private static final int RESTORED_NODES = 3;

  private final Run run;
  private final Databases databases;
  private final Workloads workloads;

  DatabaseFaults(Run run, Workloads workloads) {
    this.run = run;
    this.databases = run.deployment().databases();
    this.workloads = workloads;
  }

  /** Stops the server under load, and starts it again after requests have failed. */
  String restart(Fault fault) throws Exception {
    PostgresServer server = databases.primary();
    int logLength = server.log().length();
    int failedBefore = failedRequests();
    workloads.interrupt(fault, List.of());
    if (fault == Fault.DATABASE_CRASH) {
      server.crash();
    } else {
      server.shutDown();
    }
    Run.await("failed requests", () -> failedRequests() >= failedBefore + FAILURES_PER_OUTAGE);
    server.startProcess();
    assertThat(server.log().substring(logLength).contains("automatic recovery in progress"))
        .as("crash recovery")
        .isEqualTo(fault == Fault.DATABASE_CRASH);
    return "%d requests failed with %s".formatted(failedRequests() - failedBefore, UNAVAILABLE);
  }

  private int failedRequests() {
    return run.client().errors().getOrDefault(UNAVAILABLE, 0);
  }

  String failOver() throws Exception {
    databases.replicateSynchronously();
    workloads.interrupt(Fault.FAILOVER, List.of());
    databases.failOver();
    return "the standby was promoted";
  }

  /**
   * Restores a dump into a new server, whose transaction IDs are lower than those of the old one.
   * The clients must be paused. The new mesh has no arbiter, so that the following faults test the
   * majority lease.
   */
  String restore(boolean withStandby) throws Exception {
    Deployment deployment = run.deployment();
    List<JvmNode> victims = deployment.nodes();
    workloads.call(workload -> workload.interrupt(Fault.RESTORE, victims));
    PostgresServer former = databases.primary();
    PostgresServer restored = PostgresServer.restore(former);
    databases.adopt(restored);
    workloads.call(workload -> workload.during(Fault.RESTORE));
    victims.forEach(deployment::kill);

    long lostEvents = former.count("event_journal") - restored.count("event_journal");
    String identifier = "select system_identifier from pg_control_system()";
    assertThat(value(restored, identifier)).isNotEqualTo(value(former, identifier));
    long formerTransaction = value(former, "select txid_current()");
    long transaction = value(restored, "select txid_current()");
    assertThat(transaction).isLessThan(formerTransaction);

    databases.use(restored, withStandby);
    deployment.startMesh(RESTORED_NODES, false);
    return "%d events were lost, and the transaction ID fell from %d to %d"
        .formatted(lostEvents, formerTransaction, transaction);
  }

  private static long value(PostgresServer server, String query) throws SQLException {
    try (Connection connection = Sql.connect(server.url())) {
      return Sql.query(connection, query, row -> row.getLong(1)).get(0);
    }
  }
}
