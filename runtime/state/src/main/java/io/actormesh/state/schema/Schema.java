package io.actormesh.state.schema;

import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.SqlTemplate;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.pekko.persistence.jdbc.journal.JdbcAsyncWriteJournal;

/** The SQL scripts that create the state tables. */
public final class Schema {

  /** The name of the reminder table. */
  public static final String REMINDERS = "actormesh_reminder";

  private Schema() {}

  /** Returns the script that creates all tables. The script can run in a single transaction. */
  public static String all(Database database) {
    return persistence(database) + reminders(database) + IdempotencySql.schema(database);
  }

  /**
   * Returns the JDBC plugin's schema script. For PostgreSQL, the script is modified to run in a
   * transaction and use the default schema. For MariaDB and MySQL, it is modified to use a binary
   * collation and LONGBLOB columns.
   */
  public static String persistence(Database database) {
    String script = pluginScript(database);
    if (database == Database.POSTGRESQL) {
      // Create the tables in the connection's default schema instead of "public". Remove
      // CONCURRENTLY, which is not allowed inside a transaction.
      // The collation makes the IDs of one service a range of the primary key.
      return script
          .replace("public.", "")
          .replace(" CONCURRENTLY", "")
          .replace("persistence_id VARCHAR(255)", "persistence_id VARCHAR(255) COLLATE \"C\"");
    }
    // Use LONGBLOB in MariaDB and MySQL, where a BLOB is limited to 64 KB.
    return database.isMySqlDialect()
        ? withBinaryCollation(script.replace(" BLOB", " LONGBLOB"), database)
        : script;
  }

  public static String reminders(Database database) {
    String text = database == Database.ORACLE ? "VARCHAR2" : "VARCHAR";
    String number = database == Database.ORACLE ? "NUMBER(19)" : "BIGINT";
    String bytes =
        switch (database) {
          case POSTGRESQL -> "BYTEA";
          case MYSQL, MARIADB -> "LONGBLOB";
          case SQLSERVER -> "VARBINARY(MAX)";
          case H2, ORACLE -> "BLOB";
        };
    String script =
        """
        CREATE TABLE actormesh_reminder (
          service TEXT(100) NOT NULL,
          actor_key TEXT(200) NOT NULL,
          name TEXT(100) NOT NULL,
          due NUMBER NOT NULL,
          every NUMBER NOT NULL,
          next_try NUMBER NOT NULL,
          failures INTEGER NOT NULL,
          message_type TEXT(255) NOT NULL,
          message BYTES NOT NULL,
          PRIMARY KEY (service, actor_key, name)
        );
        CREATE INDEX actormesh_reminder_next ON actormesh_reminder (service, next_try);
        """
            .replace("TEXT(", text + "(")
            .replace("NUMBER NOT", number + " NOT")
            .replace("BYTES NOT", bytes + " NOT");
    return database.isMySqlDialect() ? withBinaryCollation(script, database) : script;
  }

  /**
   * Returns the MariaDB or MySQL collation that is sensitive to case, accents and trailing spaces.
   */
  static String binaryCollation(Database database) {
    return database == Database.MARIADB ? "utf8mb4_nopad_bin" : "utf8mb4_0900_bin";
  }

  private static String withBinaryCollation(String script, Database database) {
    return script.replaceAll(
        "(?s)(CREATE TABLE[^;]*\\));",
        "$1 CHARACTER SET utf8mb4 COLLATE " + binaryCollation(database) + ";");
  }

  private static String pluginScript(Database database) {
    try (InputStream script = JdbcAsyncWriteJournal.class.getResourceAsStream(database.script())) {
      if (script == null) {
        throw new IllegalStateException(
            database.script() + " is missing from pekko-persistence-jdbc");
      }
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Appends a block that grants the writers of the journal access to the tables of a script. */
  public static String withGrants(String script, Database database, SqlTemplate journal) {
    if (database != Database.POSTGRESQL) {
      return script;
    }
    String tables =
        Pattern.compile("CREATE TABLE (?:IF NOT EXISTS )?(\\S+)")
            .matcher(script)
            .results()
            .map(match -> match.group(1))
            .collect(Collectors.joining(", "));
    return script
        + """
        DO $$
        DECLARE writer text;
        BEGIN
          FOR writer IN
            SELECT DISTINCT CASE a.grantee WHEN 0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END
            FROM pg_class j, aclexplode(coalesce(j.relacl, acldefault('r', j.relowner))) a
            WHERE j.oid = to_regclass('@journal') AND a.privilege_type = 'INSERT'
          LOOP
            EXECUTE 'GRANT SELECT, INSERT, UPDATE, DELETE ON @tables TO ' || writer;
          END LOOP;
        END $$;
        """
            .replace("@tables", tables)
            .replace("@journal", journal.expand("{event_journal}").replace("'", "''"));
  }
}
