package io.actormesh.it.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.it.checker.Workload.TrackedWrite;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.test.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/**
 * A write of a node whose commit is held while later writes commit. A deferred trigger makes the
 * commit wait for an advisory lock. PostgreSQL does not apply the statement timeout to a commit, so
 * the write succeeds after the node has reported it as failed.
 */
final class HeldCommit {

  /**
   * The age of a commit whose connection the node has abandoned. The node reports the failure after
   * 5 seconds, but would still learn of a commit until its socket timeout of 10 seconds.
   */
  static final Duration ABANDONED = Duration.ofSeconds(12);

  private static final String TRIGGER =
      """
      create or replace function hold_commit() returns trigger language plpgsql
        as 'begin perform pg_advisory_xact_lock_shared(4711); return null; end';
      create constraint trigger %1$s after insert on event_journal initially deferred
        for each row when (new.persistence_id = 'accounts|%1$s') execute function hold_commit()
      """;

  private static final String WAITING =
      "pg_locks join pg_stat_activity using (pid)"
          + " where locktype = 'advisory' and objid = 4711 and not granted";

  private final Run run;
  private final PostgresDatabase database;
  private final Connection lock;
  private final TrackedWrite write;

  private HeldCommit(Run run, Connection lock, TrackedWrite write) {
    this.run = run;
    this.database = run.deployment().database();
    this.lock = lock;
    this.write = write;
  }

  /**
   * Sends a write and returns when its commit is waiting. The caller must then call {@link
   * #finish}.
   */
  static HeldCommit begin(Run run) throws Exception {
    PostgresDatabase database = run.deployment().database();
    String account = "held" + run.workload().writeIds().size();
    run.workload().write(account);
    HeldCommit held =
        new HeldCommit(run, Sql.connect(database.url()), run.workload().prepare(account));
    // A node writes the events of many keys in one transaction. Nothing else may be written now,
    // because other keys would be held too.
    return run.workload()
        .whilePaused(
            () -> {
              run.awaitEmptyBacklog();
              database.execute(TRIGGER.formatted(account));
              held.execute("select pg_advisory_lock(4711)");
              held.sendAndExpectFailure();
              run.awaitCondition("the held commit", () -> database.count(WAITING) > 0);
              return held;
            });
  }

  /**
   * Releases the commit when later writes have committed and it has reached the given age. Returns
   * the evidence that it was held.
   */
  String finish(Duration minAge) throws Exception {
    String stored = "event_journal where persistence_id = 'accounts|" + write.account + "'";
    try (lock) {
      awaitAge(minAge.dividedBy(2));
      // This retry makes the entity recover a state that lacks the held event.
      sendAndExpectFailure();
      run.awaitProgress();
      awaitAge(minAge);
      assertThat(database.count(WAITING)).as("waiting commits").isOne();
      assertThat(database.count(stored)).as("committed events of the held account").isOne();
    }
    // No request is sent until the event has arrived, so the mesh has to discover it by itself.
    for (String handler : Run.HANDLERS) {
      run.awaitCondition(
          "the held event at " + handler,
          () -> run.log().received(handler, write.account).contains(write.id));
    }
    long later =
        database.count("event_journal where ordering > (select max(ordering) from " + stored + ")");
    assertThat(later).as("events with a higher journal offset").isPositive();
    write.sendUntilAcknowledged();
    run.workload().write(write.account);
    return "held for at least %d s, and delivered although %d events had a higher journal offset"
        .formatted(minAge.toSeconds(), later);
  }

  private void awaitAge(Duration age) {
    String old = WAITING + " and xact_start < now() - interval '" + age.toSeconds() + " s'";
    run.awaitCondition("a commit that has waited for " + age, () -> database.count(old) > 0);
  }

  private void sendAndExpectFailure() throws Exception {
    assertThat(write.send()).as("the held write is acknowledged").isFalse();
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = lock.createStatement()) {
      statement.execute(sql);
    }
  }
}
