package io.actormesh.benchmarks.ledger;

import io.actormesh.benchmarks.durable.EventStore;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;

/** An implementation of the ledger, which runs with its production defaults. */
public enum Contender {
  SPRING("entry") {
    @Override
    public void createTables(EventStore database) throws SQLException {
      database.execute(
          """
          CREATE TABLE account (id int PRIMARY KEY, balance bigint NOT NULL);
          INSERT INTO account SELECT id, 0 FROM generate_series(1, 1000000) id;
          CREATE TABLE entry (id bigserial, account int, amount bigint, text text,
            at timestamptz DEFAULT now(), PRIMARY KEY (account, id))
          """);
      database.execute("VACUUM ANALYZE account");
    }

    @Override
    public List<String> arguments(EventStore database, List<Integer> ports, Path directory) {
      return List.of(
          "-jar",
          "benchmarks/spring-ledger/target/spring-ledger.jar",
          "--server.address=127.0.0.1",
          "--server.port=" + ports.get(0),
          "--spring.datasource.url=" + database.url());
    }

    @Override
    public String readinessUrl(List<Integer> ports) {
      return "http://127.0.0.1:" + ports.get(0) + "/actuator/health";
    }
  },
  FUNCTIONS("event_journal"),
  BEHAVIOR("event_journal");

  /** The table that has a row for each write. */
  final String entries;

  Contender(String entries) {
    this.entries = entries;
  }

  public void createTables(EventStore database) throws SQLException {
    // The nodes create their tables.
  }

  /**
   * Returns the arguments of a JVM. Its ports are those for HTTP, administration, the cluster and
   * links.
   */
  public List<String> arguments(EventStore database, List<Integer> ports, Path directory) {
    return List.of(
        "-Dactormesh.profile=prod",
        "-Dactormesh.node.version=1.0.0",
        "-Dactormesh.node.name=n" + ports.get(0),
        "-Dactormesh.cluster.host=" + Replicas.HOST,
        "-Dactormesh.cluster.secret=" + "6b1d0c7e9f3a45d2".repeat(4),
        "-Dactormesh.cluster.arbiter=postgresql",
        "-Dactormesh.policies.directory=" + directory.resolve("policies-" + ports.get(0)),
        "-Dactormesh.admin.tls=off",
        "-Dactormesh.admin.read=open",
        "-Dactormesh.state.create-tables=on",
        "-Dactormesh.ingress.port=" + ports.get(0),
        "-Dactormesh.admin.port=" + ports.get(1),
        "-Dactormesh.cluster.port=" + ports.get(2),
        "-Dactormesh.link.port=" + ports.get(3),
        "-Dactormesh.state.url=" + database.url(),
        "-cp",
        System.getProperty("java.class.path"),
        LedgerNode.class.getName(),
        toString());
  }

  public String readinessUrl(List<Integer> ports) {
    return "http://127.0.0.1:" + ports.get(1) + "/health/ready";
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
