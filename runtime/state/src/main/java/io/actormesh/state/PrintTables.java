package io.actormesh.state;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.state.membership.ArbiterSchema;
import io.actormesh.state.row.IdRanges;
import io.actormesh.state.schema.ConsumerSchema;
import io.actormesh.state.schema.IdempotencySql;
import io.actormesh.state.schema.Schema;
import io.actormesh.state.schema.ViewScripts;
import io.actormesh.state.sql.Database;
import io.actormesh.state.sql.SqlTemplate;
import java.util.List;

/**
 * A command-line tool that prints the SQL script for creating the state tables. Usage: {@code java
 * -cp app.jar io.actormesh.state.PrintTables postgresql}.
 */
public final class PrintTables {

  private PrintTables() {}

  /**
   * Prints the script. The first argument is the database type as it appears in JDBC URLs, such as
   * {@code postgresql}. Further arguments select an additional script:
   *
   * <ul>
   *   <li>{@code consumers}: the script for event consumers, views and topics, which adds triggers
   *       to the journal table
   *   <li>{@code delivery}: the columns and tables for retries and lanes, for older consumer tables
   *   <li>{@code idempotency-keys}: the table of idempotency keys, for a database that has only the
   *       other tables
   *   <li>{@code indexes}: optional indexes for PostgreSQL tables without the collation "C"
   *   <li>{@code arbiter}: the tables for {@code actormesh.cluster.arbiter}
   *   <li>{@code views} and class names: the tables of the views in the classes' static fields
   * </ul>
   */
  @SuppressForbidden("a command-line tool that prints its result")
  public static void main(String[] args) {
    try {
      System.out.println(script(args));
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.exit(2);
    }
  }

  public static String script(String... args) {
    Database database =
        Database.named(args.length == 0 ? "" : args[0]).orElseThrow(PrintTables::usage);
    if (args.length == 1) {
      return Schema.all(database);
    }
    if (ConsumerSchema.supports(database) && args[1].equals("consumers") && args.length == 2) {
      return ConsumerSchema.script(database, ConsumerSchema.journal(ConfigFactory.load()));
    }
    if (ConsumerSchema.supports(database) && args[1].equals("delivery") && args.length == 2) {
      return ConsumerSchema.upgrade(database, ConsumerSchema.journal(ConfigFactory.load()));
    }
    if (IdempotencySql.supports(database)
        && args[1].equals("idempotency-keys")
        && args.length == 2) {
      return withGrants(IdempotencySql.schema(database), database);
    }
    if (ConsumerSchema.supports(database) && args[1].equals("views") && args.length > 2) {
      return withGrants(ViewScripts.of(database, List.of(args).subList(2, args.length)), database);
    }
    if (database == Database.POSTGRESQL && args[1].equals("arbiter") && args.length == 2) {
      return withGrants(ArbiterSchema.SCRIPT, database);
    }
    if (database == Database.POSTGRESQL && args[1].equals("indexes") && args.length == 2) {
      Config config = ConfigFactory.load();
      return IdRanges.script(
          ConsumerSchema.journal(config),
          new SqlTemplate(
              config.getConfig("jdbc-durable-state-store.tables"), List.of("durable_state")));
    }
    throw usage();
  }

  private static IllegalArgumentException usage() {
    return new IllegalArgumentException(
        "Usage: PrintTables <database>, where <database> is one of: "
            + Database.names()
            + "\n   or: PrintTables <postgresql or h2> consumers"
            + "\n   or: PrintTables <postgresql or h2> delivery"
            + "\n   or: PrintTables <postgresql, mariadb, mysql or h2> idempotency-keys"
            + "\n   or: PrintTables <postgresql or h2> views <class>..."
            + "\n   or: PrintTables postgresql indexes"
            + "\n   or: PrintTables postgresql arbiter");
  }

  private static String withGrants(String script, Database database) {
    return Schema.withGrants(script, database, ConsumerSchema.journal(ConfigFactory.load()));
  }
}
