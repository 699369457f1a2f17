package io.actormesh.it.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.it.checker.Run;
import io.actormesh.it.workloads.Writes.TrackedWrite;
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
  private final EventWorkload events;
  private final PostgresDatabase database;
  private final Connection lock;
  private final TrackedWrite write;

  /** Prepares a write. The caller must then call {@link #begin} and {@link #finish}. */
  HeldCommit(Run run, EventWorkload events) throws Exception {
    String account = "held" + events.writes.ids().size();
    events.writes.write(account);
    this.run = run;
    this.events = events;
    this.database = run.deployment().database();
    this.lock = Sql.connect(database.url());
    this.write = events.writes.prepare(account);
  }

  /** Sends the write, and returns when its commit is waiting. */
  void begin() throws Exception {
    // A node writes the events of many keys in one transaction. No other account may be written
    // now, because it would be held too.
    run.whileClientsPause(
        () -> {
          events.awaitDeliveries();
          database.execute(TRIGGER.formatted(write.account));
          execute("select pg_advisory_lock(4711)");
          sendAndExpectFailure();
          events.await("the held commit", () -> database.count(WAITING) > 0);
        });
  }

  /** Releases the commit when later writes have committed and it has reached the schedule's age. */
  void finish() throws Exception {
    Duration minAge = run.schedule().commitAge();
    String stored = "event_journal where persistence_id = 'accounts|" + write.account + "'";
    try (lock) {
      awaitAge(minAge.dividedBy(2));
      // This retry makes the entity recover a state that lacks the held event.
      sendAndExpectFailure();
      events.awaitProgress();
      awaitAge(minAge);
      assertThat(database.count(WAITING)).as("waiting commits").isOne();
      assertThat(database.count(stored)).as("committed events of the held account").isOne();
    }
    // No request is sent until the event has arrived, so the mesh has to discover it by itself.
    for (String handler : EventServices.HANDLERS) {
      events.await(
          "the held event at " + handler,
          () -> events.log.received(handler, write.account).contains(write.id));
    }
    long later =
        database.count("event_journal where ordering > (select max(ordering) from " + stored + ")");
    assertThat(later).as("events with a higher journal offset").isPositive();
    write.sendUntilAcknowledged();
    events.writes.write(write.account);
  }

  private void awaitAge(Duration age) {
    String old = WAITING + " and xact_start < now() - interval '" + age.toSeconds() + " s'";
    events.await("a commit that has waited for " + age, () -> database.count(old) > 0);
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
