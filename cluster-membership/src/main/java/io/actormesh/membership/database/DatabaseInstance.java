package io.actormesh.membership.database;

/**
 * The identity of one schema in one server process, which no copy or replica shares. The component
 * names are part of the wire format.
 *
 * @param process the identity of the server process, which changes with a restart or a failover
 * @param schema the identity of the schema. On PostgreSQL, only standbys and physical copies share
 *     it. On MariaDB, it is the name of the database
 * @param system the ID that a server shares with its standbys, or an empty string if it is hidden
 * @param timeline the number that each promotion increases, or 0 if it is hidden
 * @param subscriber whether logical replication writes to the mesh's tables, which a node checks
 *     only before its join
 */
public record DatabaseInstance(
    String process, String schema, String system, long timeline, boolean subscriber) {

  /** Creates the identity of a database that is not a logical replica. */
  public DatabaseInstance(String process, String schema, String system, long timeline) {
    this(process, schema, system, timeline, false);
  }

  /** Returns whether both are the same schema in the same server process. */
  public boolean isSameAs(DatabaseInstance other) {
    return process.equals(other.process) && schema.equals(other.schema);
  }

  /** Returns whether a restart, a promotion or a physical copy can explain any difference. */
  boolean isRelatedTo(DatabaseInstance other) {
    return schema.equals(other.schema)
        && (system.isEmpty() || other.system.isEmpty() || system.equals(other.system));
  }
}
