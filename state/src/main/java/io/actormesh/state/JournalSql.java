package io.actormesh.state;

import com.typesafe.config.Config;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The statements of a journal in PostgreSQL. Those that store take an array for each column, so
 * that one prepared statement serves any number of events.
 *
 * @param insert stores events
 * @param insertTagged stores events and their tags
 * @param select reads events of an actor in their order
 * @param highestAndSelect first reads the highest sequence number of an actor, deleted events
 *     included
 */
record JournalSql(String insert, String insertTagged, String select, String highestAndSelect) {

  /**
   * The primary key refuses an actor that is behind only as long as the events that it has missed
   * are not deleted. The last one never is: so an event that does not come after it gets no number,
   * which the table refuses.
   */
  private static final String INSERT =
      """
      INSERT INTO {event_journal} ({persistenceId}, {sequenceNumber}, {writer}, {writeTimestamp},
          {adapterManifest}, {eventSerId}, {eventSerManifest}, {eventPayload},
          {metaSerId}, {metaSerManifest}, {metaPayload}, {deleted})
        SELECT e.id,
          CASE WHEN e.number > coalesce((SELECT max(j.{sequenceNumber}) FROM {event_journal} j
            WHERE j.{persistenceId} = e.id), 0) THEN e.number END,
          e.writer, e.at, e.adapter, e.serializer, e.manifest, e.bytes,
          e.meta_serializer, e.meta_manifest, e.meta_bytes, false
        FROM unnest([varchar], [bigint], [varchar], [bigint], [varchar],
            [int], [varchar], [bytea], [int], [varchar], [bytea])
          AS e(id, number, writer, at, adapter,
            serializer, manifest, bytes, meta_serializer, meta_manifest, meta_bytes)
      """;

  private static final String INSERT_TAGGED =
      "WITH stored AS ("
          + INSERT
          + """
            RETURNING {ordering}, {persistenceId}, {sequenceNumber})
          INSERT INTO {event_tag} ({eventId}, {tag})
            SELECT s.{ordering}, t.tag
            FROM stored s JOIN unnest([varchar], [bigint], [varchar]) AS t(id, number, tag)
              ON t.id = s.{persistenceId} AND t.number = s.{sequenceNumber}
          """;

  private static final String SELECT =
      """
      SELECT {sequenceNumber}, {writer}, {writeTimestamp}, {adapterManifest},
          {eventSerId}, {eventSerManifest}, {eventPayload},
          {metaSerId}, {metaSerManifest}, {metaPayload}
        FROM {event_journal}
        WHERE {persistenceId} = ? AND {sequenceNumber} BETWEEN ? AND ? AND NOT {deleted}
        ORDER BY {sequenceNumber} LIMIT ?
      """;

  private static final String HIGHEST =
      "SELECT max({sequenceNumber}) FROM {event_journal} WHERE {persistenceId} = ?";

  private static final Pattern NAME = Pattern.compile("\\{(\\w+)}");
  private static final Pattern ARRAY = Pattern.compile("\\[(\\w+)]");

  /** In a subquery: a planner that sees the lengths of the arrays plans each execution anew. */
  private static final String ARRAY_PARAMETER = "(SELECT ?::$1[])";

  /** With the names of tables and columns that the plugin's section {@code tables} has. */
  static JournalSql of(Config tables) {
    return new JournalSql(
        named(INSERT, tables),
        named(INSERT_TAGGED, tables),
        named(SELECT, tables),
        named(HIGHEST + ";" + SELECT, tables));
  }

  private static String named(String statement, Config tables) {
    return NAME.matcher(ARRAY.matcher(statement).replaceAll(ARRAY_PARAMETER))
        .replaceAll(key -> Matcher.quoteReplacement(name(key.group(1), tables)));
  }

  private static String name(String key, Config tables) {
    if (tables.hasPath(key)) {
      String schema = tables.getString(key + ".schemaName").strip();
      String table = quoted(tables.getString(key + ".tableName"));
      return schema.isEmpty() ? table : quoted(schema) + "." + table;
    }
    return quoted(
        tables
            .getConfig("event_journal.columnNames")
            .withFallback(tables.getConfig("event_tag.columnNames"))
            .getString(key));
  }

  private static String quoted(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }
}
