package io.actormesh.state;

/** The session settings for connections to PostgreSQL. */
final class PostgresSession {

  /**
   * The setting that disables sequential scans. For a nearly empty table, PostgreSQL plans a full
   * scan and caches that plan until it analyzes the table again, which takes a minute or more.
   * Until then, every query would scan all rows added in the meantime.
   */
  private static final String USE_INDEXES = "SET enable_seqscan = off";

  /**
   * The statement timeout, which is shorter than the socket timeout of 10 seconds. Without it, a
   * statement whose connection has been abandoned would keep waiting for its lock, and could commit
   * after the entity's next incarnation has recovered.
   */
  private static final String STATEMENT_TIMEOUT = "SET statement_timeout = '8s'";

  /**
   * The isolation level, which overrides the database's default. A stricter one would fail
   * unrelated writes, and would hide a commit from the later statements of a transaction.
   */
  private static final String READ_COMMITTED =
      "SET default_transaction_isolation = 'read committed'";

  /** The initialization SQL for the connections that actors use to persist and recover. */
  static final String INIT_SQL = USE_INDEXES + "; " + STATEMENT_TIMEOUT + "; " + READ_COMMITTED;

  private PostgresSession() {}
}
