package io.actormesh.state;

import io.actormesh.runtime.state.ApplicationClock;
import io.actormesh.runtime.state.IdempotencyStore.KeyEntry;
import java.math.BigDecimal;

/**
 * The schema and the statements of the table of idempotency keys. In a PostgreSQL statement that
 * handles several entries, each parameter is an array; H2 runs its statement once per entry.
 */
final class IdempotencySql {

  static final String TABLE = "actormesh_idempotency_key";

  static final String EXPIRED =
      "SELECT 1 FROM " + TABLE + " WHERE expires <= CURRENT_TIMESTAMP ORDER BY expires";

  /** The earliest format whose readers can use a row; see {@link KeyRows}. */
  static final int FORMAT = 1;

  /** The format of a stored failure. */
  static final int FAILURE_FORMAT = 3;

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

  /**
   * The statement that commits a key with events. If another execution owns the key, it sets the
   * owner to null, so that the whole write fails with a constraint violation.
   */
  static final ExtraRow.Statement WRITE =
      new ExtraRow.Statement(
          POSTGRESQL_INSERT
              + " DO UPDATE SET format = excluded.format, status = excluded.status, reply = excluded.reply,"
              + " owner = CASE WHEN t.owner ="
              + " excluded.owner THEN t.owner END",
          H2_MERGE
              + " WHEN MATCHED THEN UPDATE SET format = e.format, status = e.status, reply = e.reply,"
              + " owner = CASE WHEN t.owner ="
              + " e.owner THEN t.owner END");

  private static final String EXTENSION_BYTES =
      "(CASE WHEN owner BETWEEN "
          + KeyEntry.MIN_OWNER
          + " AND "
          + KeyEntry.MAX_OWNER
          + " THEN CAST(MOD(owner, "
          + KeyEntry.OWNER_STEP
          + ") AS INT) ELSE 0 END)";

  /**
   * The statement that erases all keys except those of deliveries, whose redelivery would otherwise
   * write the erased data again. They have a long extension, or no fingerprint and a long
   * retention.
   */
  static final String ERASE =
      "DELETE FROM "
          + TABLE
          + " WHERE persistence_id = ? AND "
          + EXTENSION_BYTES
          + " <= 16 AND (octet_length(fingerprint) > 0"
          + " OR expires < CURRENT_TIMESTAMP + INTERVAL '2' HOUR)";

  /** The statement that removes the replies of the remaining keys, and keeps their extensions. */
  static final String ERASE_REPLIES =
      "UPDATE "
          + TABLE
          + " SET reply = CASE WHEN "
          + EXTENSION_BYTES
          + " = 0 THEN ? ELSE substring(reply FROM CAST(octet_length(reply) AS INT) - 2 * "
          + EXTENSION_BYTES
          + ") END WHERE persistence_id = ?";

  static final String RELEASE_POSSIBLY_APPLIED =
      "DELETE FROM " + TABLE + " WHERE persistence_id = ? AND status = 0 AND format = " + FORMAT;

  static final String REPLACE =
      "UPDATE "
          + TABLE
          + " SET owner = ?, reply = ? WHERE persistence_id = ? AND key_hash = ? AND owner = ?";

  static final String DELETE = "DELETE FROM " + TABLE + BY_ID + " AND owner = ?";

  private static final String SELECT =
      "SELECT persistence_id, key_hash, format, owner, fingerprint, status, reply, expires <="
          + " CURRENT_TIMESTAMP FROM "
          + TABLE;

  private final boolean postgresql;

  IdempotencySql(Database database) {
    this.postgresql = database == Database.POSTGRESQL;
  }

  /** Returns the script that creates the table, or an empty string for an unsupported database. */
  static String schema(Database database) {
    return switch (database) {
      case POSTGRESQL -> SCHEMA;
      case H2 -> SCHEMA.replace("BYTEA", "VARBINARY");
      default -> "";
    };
  }

  /**
   * Returns a statement that compares expiry times with the database's time plus the offset of the
   * application clock. The statements that store an expiry time get the offset in their retention
   * parameter instead.
   */
  static String shifted(String statement, ApplicationClock clock) {
    long offset = clock.offsetMillis();
    return offset == 0
        ? statement
        : statement.replace(
            "CURRENT_TIMESTAMP",
            "(CURRENT_TIMESTAMP + INTERVAL '" + BigDecimal.valueOf(offset, 3) + "' SECOND)");
  }

  /** Returns whether the statements take arrays. */
  boolean batches() {
    return postgresql;
  }

  String find() {
    // The LIMIT makes PostgreSQL use the primary key for each ID, even if it planned the query
    // while the table was empty.
    return postgresql
        ? SqlTemplate.expandArrays(
            "SELECT t.* FROM unnest([varchar], [bytea], [bytea]) AS e(id, hash, long_hash)"
                + " CROSS JOIN LATERAL ("
                + SELECT
                + " WHERE persistence_id = e.id AND key_hash BETWEEN e.hash AND e.long_hash"
                + " ORDER BY key_hash LIMIT 1) t")
        : SELECT + BY_ID + " ORDER BY persistence_id, key_hash LIMIT 1";
  }

  /** Returns the statement that inserts absent entries. PostgreSQL's returns their owners. */
  String insert() {
    return postgresql
        ? SqlTemplate.expandArrays(POSTGRESQL_INSERT + " DO NOTHING RETURNING owner")
        : H2_MERGE;
  }

  /**
   * Returns the statement that sets the format, the status and the reply, given the owner and the
   * ID.
   */
  String update() {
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

  String renew() {
    String expires =
        postgresql
            ? "now() + ? * INTERVAL '1 ms'"
            : "DATEADD(MILLISECOND, CAST(? AS BIGINT), CURRENT_TIMESTAMP)";
    return "UPDATE " + TABLE + " SET expires = " + expires + BY_ID;
  }

  String deleteExpired() {
    return postgresql
        ? """
        DELETE FROM actormesh_idempotency_key WHERE ctid = ANY (ARRAY(
          SELECT ctid FROM actormesh_idempotency_key WHERE expires <= CURRENT_TIMESTAMP
            ORDER BY expires LIMIT ? FOR UPDATE SKIP LOCKED))
        """
        : "DELETE FROM " + TABLE + " WHERE expires <= CURRENT_TIMESTAMP FETCH FIRST ? ROWS ONLY";
  }
}
