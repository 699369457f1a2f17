package io.actormesh.state.schema;

import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.IdempotencyStore.KeyEntry;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.ExtraRow;
import io.actormesh.state.sql.SqlTemplate;
import java.math.BigDecimal;

/**
 * The schema and the statements of the table of idempotency keys. In a PostgreSQL statement that
 * handles several entries, each parameter is an array; the other databases run their statement once
 * per entry.
 */
public final class IdempotencySql {

  public static final String TABLE = "actormesh_idempotency_key";

  /** The earliest format whose readers can use a row; see {@code KeyRows}. */
  public static final int FORMAT = 1;

  /** The format of a stored failure. */
  public static final int FAILURE_FORMAT = 3;

  private static final String SCHEMA =
      """
      CREATE TABLE actormesh_idempotency_key (
        persistence_id VARCHAR(255) NOT NULL,
        key_hash BYTEA NOT NULL,
        format INTEGER NOT NULL,
        owner BIGINT NOT NULL,
        fingerprint BYTEA NOT NULL,
        status INTEGER NOT NULL,
        reply BYTEA NOT NULL,
        expires TIMESTAMP WITH TIME ZONE NOT NULL,
        PRIMARY KEY (persistence_id, key_hash)
      );
      CREATE INDEX actormesh_idempotency_key_expires ON actormesh_idempotency_key (expires);
      """;

  /** The schema for MariaDB and MySQL. A time is in UTC, whatever the session's time zone is. */
  private static final String MARIADB_SCHEMA =
      """
      CREATE TABLE actormesh_idempotency_key (
        persistence_id VARCHAR(255) NOT NULL,
        key_hash VARBINARY(17) NOT NULL,
        format INTEGER NOT NULL,
        owner BIGINT NOT NULL,
        fingerprint VARBINARY(16) NOT NULL,
        status INTEGER NOT NULL,
        reply LONGBLOB NOT NULL,
        expires DATETIME(3) NOT NULL,
        PRIMARY KEY (persistence_id, key_hash),
        INDEX actormesh_idempotency_key_expires (expires)
      ) CHARACTER SET utf8mb4 COLLATE @collation;
      """;

  private static final String MARIADB_EXPIRES = "UTC_TIMESTAMP(3) + INTERVAL ? * 1000 MICROSECOND";

  private static final String BY_ID = " WHERE persistence_id = ? AND key_hash BETWEEN ? AND ?";
  private static final String COLUMNS =
      "(persistence_id, key_hash, format, owner, fingerprint, status, reply, expires)";

  private static final String POSTGRESQL_INSERT =
      "INSERT INTO "
          + TABLE
          + " AS t "
          + COLUMNS
          + """
           SELECT id, hash, format, owner, fingerprint, status, reply, now() + millis * INTERVAL '1 ms'
            FROM unnest([varchar], [bytea], [int], [bigint], [bytea], [int], [bytea], [bigint])
              AS e(id, hash, format, owner, fingerprint, status, reply, millis)
            ON CONFLICT (persistence_id, key_hash)
          """;

  private static final String H2_MERGE =
      "MERGE INTO "
          + TABLE
          + """
           t USING (VALUES (CAST(? AS VARCHAR), CAST(? AS VARBINARY), CAST(? AS INT),
              CAST(? AS BIGINT), CAST(? AS VARBINARY), CAST(? AS INT), CAST(? AS VARBINARY),
              CAST(? AS BIGINT))) e(id, hash, format, owner, fingerprint, status, reply, millis)
            ON t.persistence_id = e.id AND t.key_hash = e.hash
            WHEN NOT MATCHED THEN INSERT
          """
          + COLUMNS
          + """
           VALUES (e.id, e.hash, e.format, e.owner, e.fingerprint, e.status, e.reply,
              DATEADD(MILLISECOND, e.millis, CURRENT_TIMESTAMP))
          """;

  private static final String MARIADB_INSERT =
      "INSERT INTO "
          + TABLE
          + " "
          + COLUMNS
          + " VALUES (?, ?, ?, ?, ?, ?, ?, "
          + MARIADB_EXPIRES
          + ")";

  private static final String POSTGRESQL_WRITE =
      POSTGRESQL_INSERT
          + " DO UPDATE SET format = excluded.format, status = excluded.status, reply = excluded.reply,"
          + " owner = CASE WHEN t.owner = excluded.owner THEN t.owner END";

  private static final String H2_WRITE =
      H2_MERGE
          + " WHEN MATCHED THEN UPDATE SET format = e.format, status = e.status, reply = e.reply,"
          + " owner = CASE WHEN t.owner = e.owner THEN t.owner END";

  private static final String MARIADB_WRITE =
      MARIADB_INSERT
          + " ON DUPLICATE KEY UPDATE format = VALUES(format), status = VALUES(status),"
          + " reply = VALUES(reply), owner = CASE WHEN owner = VALUES(owner) THEN owner END";

  private static final String EXTENSION_BYTES =
      "(CASE WHEN owner BETWEEN "
          + KeyEntry.MIN_OWNER
          + " AND "
          + KeyEntry.MAX_OWNER
          + " THEN MOD(owner, "
          + KeyEntry.OWNER_STEP
          + ") ELSE 0 END)";

  public static final String RELEASE_POSSIBLY_APPLIED =
      "DELETE FROM " + TABLE + " WHERE persistence_id = ? AND status = 0 AND format = " + FORMAT;

  public static final String REPLACE =
      "UPDATE "
          + TABLE
          + " SET owner = ?, reply = ? WHERE persistence_id = ? AND key_hash = ? AND owner = ?";

  public static final String DELETE = "DELETE FROM " + TABLE + BY_ID + " AND owner = ?";

  /** The query for the key hashes of an entity, given its ID and a limit. */
  public static final String HASHES =
      "SELECT key_hash FROM "
          + TABLE
          + " WHERE persistence_id = ? ORDER BY persistence_id, key_hash LIMIT ?";

  private static final String FIND_FROM =
      SqlTemplate.expandArrays(
          "SELECT t.* FROM unnest([varchar], [bytea], [bytea]) AS e(id, hash, long_hash)"
              + " CROSS JOIN LATERAL (");

  private final boolean postgresql;
  private final boolean mariadb;
  private final ApplicationClock clock;

  public IdempotencySql(Database database, ApplicationClock clock) {
    this.postgresql = database == Database.POSTGRESQL;
    this.mariadb = database.isMySqlDialect();
    this.clock = clock;
  }

  public static boolean supports(Database database) {
    return !schema(database).isEmpty();
  }

  /** Returns the script that creates the table, or an empty string for an unsupported database. */
  public static String schema(Database database) {
    return switch (database) {
      case POSTGRESQL -> SCHEMA;
      case H2 -> SCHEMA.replace("BYTEA", "VARBINARY");
      case MARIADB, MYSQL -> MARIADB_SCHEMA.replace("@collation", Schema.binaryCollation(database));
      case ORACLE, SQLSERVER -> "";
    };
  }

  /**
   * Returns the expression for the database's time plus the offset of the application clock. The
   * statements that store an expiry time get the offset in their retention parameter instead.
   */
  private String now() {
    String now = mariadb ? "UTC_TIMESTAMP(3)" : "CURRENT_TIMESTAMP";
    long offset = clock.offsetMillis();
    return offset == 0
        ? now
        : "(" + now + " + INTERVAL '" + BigDecimal.valueOf(offset, 3) + "' SECOND)";
  }

  /**
   * Returns the statement that commits a key with events. If another execution owns the key, it
   * sets the owner to null, so that the whole write fails with a constraint violation.
   */
  public ExtraRow.Statement write() {
    return new ExtraRow.Statement(POSTGRESQL_WRITE, mariadb ? MARIADB_WRITE : H2_WRITE);
  }

  public String expired() {
    return "SELECT 1 FROM " + TABLE + " WHERE expires <= " + now() + " ORDER BY expires";
  }

  /**
   * Returns the statement that erases an entity's idempotency keys, except the keys of event and
   * message deliveries. Without those keys, a redelivery would write the erased data again. A
   * delivery's key is recognized by a fingerprint extension of more than 16 bytes, or by an empty
   * fingerprint and a remaining retention of at least 2 hours.
   */
  public String erase() {
    return "DELETE FROM "
        + TABLE
        + " WHERE persistence_id = ? AND "
        + EXTENSION_BYTES
        + " <= 16 AND (octet_length(fingerprint) > 0 OR expires < "
        + now()
        + " + INTERVAL '2' HOUR)";
  }

  /** Returns the statement that removes the remaining keys' replies, and keeps their extensions. */
  public String eraseReplies() {
    return "UPDATE "
        + TABLE
        + " SET reply = CASE WHEN "
        + EXTENSION_BYTES
        + " = 0 THEN ? ELSE substring(reply FROM CAST(octet_length(reply) - 2 * "
        + EXTENSION_BYTES
        + (mariadb ? " AS SIGNED" : " AS INT")
        + ")) END WHERE persistence_id = ?";
  }

  /** Returns whether the statements take arrays. */
  public boolean batches() {
    return postgresql;
  }

  public String find() {
    String select =
        "SELECT persistence_id, key_hash, format, owner, fingerprint, status, reply, expires <= "
            + now()
            + " FROM "
            + TABLE;
    // The LIMIT makes PostgreSQL use the primary key for each ID, even if it planned the query
    // while the table was empty.
    return postgresql
        ? FIND_FROM
            + select
            + " WHERE persistence_id = e.id AND key_hash BETWEEN e.hash AND e.long_hash"
            + " ORDER BY key_hash LIMIT 1) t"
        : select + BY_ID + " ORDER BY persistence_id, key_hash LIMIT 1";
  }

  /**
   * Returns the statement that inserts absent entries. PostgreSQL's returns their owners, and
   * MariaDB's violates the primary key if one exists.
   */
  public String insert() {
    return postgresql
        ? SqlTemplate.expandArrays(POSTGRESQL_INSERT + " DO NOTHING RETURNING owner")
        : mariadb ? MARIADB_INSERT : H2_MERGE;
  }

  /**
   * Returns the statement that sets the format, the status and the reply, given the owner and the
   * ID.
   */
  public String update() {
    return postgresql
        ? SqlTemplate.expandArrays(
            """
            UPDATE actormesh_idempotency_key t SET format = e.format, status = e.status, reply = e.reply
              FROM unnest([int], [int], [bytea], [bigint], [varchar], [bytea])
                AS e(format, status, reply, owner, id, hash)
              WHERE t.owner = e.owner AND t.persistence_id = e.id AND t.key_hash = e.hash
            """)
        : "UPDATE "
            + TABLE
            + " SET format = ?, status = ?, reply = ?"
            + " WHERE owner = ? AND persistence_id = ? AND key_hash = ?";
  }

  public String renew() {
    String expires =
        postgresql
            ? "now() + ? * INTERVAL '1 ms'"
            : mariadb
                ? MARIADB_EXPIRES
                : "DATEADD(MILLISECOND, CAST(? AS BIGINT), CURRENT_TIMESTAMP)";
    return "UPDATE " + TABLE + " SET expires = " + expires + BY_ID;
  }

  public String deleteExpired() {
    String expired = " FROM " + TABLE + " WHERE expires <= " + now();
    if (postgresql) {
      return ("DELETE FROM " + TABLE + " WHERE ctid = ANY (ARRAY(SELECT ctid")
          + (expired + " ORDER BY expires LIMIT ? FOR UPDATE SKIP LOCKED))");
    }
    return "DELETE"
        + expired
        + (mariadb ? " ORDER BY expires LIMIT ?" : " FETCH FIRST ? ROWS ONLY");
  }
}
