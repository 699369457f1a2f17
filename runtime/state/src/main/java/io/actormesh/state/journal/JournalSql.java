package io.actormesh.state.journal;

import com.typesafe.config.Config;
import io.actormesh.state.sql.ExtraRow;
import io.actormesh.state.sql.SqlTemplate;
import java.util.Collection;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * The SQL statements of the PostgreSQL journal. The insert statements take one array parameter per
 * column, so that a single prepared statement can insert any number of events.
 *
 * @param insert the statement that inserts events
 * @param insertOne the statement that inserts one event without arrays, which is cheaper
 * @param insertTagged the statement that inserts events and their tags
 * @param selectFirstPages the query for the first events of several actors. Each row also contains
 *     the actor's highest sequence number, which takes deleted events into account
 */
record JournalSql(String insert, String insertOne, String insertTagged, String selectFirstPages) {

  /**
   * The statement that inserts events. If a write does not continue from the actor's highest stored
   * sequence number, the statement sets the sequence numbers to null, so that the insert fails with
   * a constraint violation. The highest number is always available, because deleting an actor's
   * events keeps the last row.
   *
   * <p>Only an actor's first event has an expected number. A lookup for a later event would have to
   * skip all rows that the statement has already inserted, which takes quadratic time.
   *
   * <p>The advisory lock marks the write as open until its outcome is visible. Its branch is never
   * selected.
   */
  private static final String INSERT_FROM =
      """
      INSERT INTO {event_journal} ({persistenceId}, {sequenceNumber}, {writer}, {writeTimestamp},
          {adapterManifest}, {eventSerId}, {eventSerManifest}, {eventPayload},
          {metaSerId}, {metaSerManifest}, {metaPayload}, {deleted})
        SELECT e.id,
          CASE WHEN e.expected IS NULL THEN e.number
          WHEN pg_try_advisory_xact_lock(hashtextextended(e.id, 7355026)) IS NULL THEN NULL
            WHEN e.expected = coalesce((SELECT max(j.{sequenceNumber}) FROM {event_journal} j
              WHERE j.{persistenceId} = e.id), 0) THEN e.number END,
          e.writer, e.at, e.adapter, e.serializer, e.manifest, e.bytes,
          e.meta_serializer, e.meta_manifest, e.meta_bytes, false
        FROM %s
          AS e(id, number, writer, at, adapter,
            serializer, manifest, bytes, meta_serializer, meta_manifest, meta_bytes, expected)
      """;

  private static final String INSERT =
      INSERT_FROM.replace(
          "%s",
          """
          unnest([varchar], [bigint], [varchar], [bigint], [varchar],
            [int], [varchar], [bytea], [int], [varchar], [bytea], [bigint])
          """);

  private static final Pattern UNNEST = Pattern.compile("unnest\\(([^)]*)\\)");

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

  private static final String FIRST_PAGE =
      EventPages.upTo(
          PacedReplays.FIRST_PAGE_BYTES,
          ("SELECT " + EventPages.COLUMNS + " FROM {event_journal}")
              + " WHERE {persistenceId} = k.id AND {sequenceNumber} >= k.start AND NOT {deleted}"
              + " ORDER BY {sequenceNumber} LIMIT (SELECT ?::bigint)");

  /**
   * The query for the actors with an open write. It is a separate statement, so that the next one
   * takes its snapshot afterward. The driver sends both in one round trip.
   */
  static final String SELECT_OPEN_WRITES =
      """
      SELECT k.place FROM unnest([varchar]) WITH ORDINALITY AS k(id, place)
      WHERE NOT pg_try_advisory_xact_lock_shared(hashtextextended(k.id, 7355026));
      """;

  /**
   * The query for the first page of events of several actors. For an actor without events in the
   * range, it returns one row whose event columns are null.
   */
  private static final String SELECT_FIRST_PAGES =
      SELECT_OPEN_WRITES
          + """
      SELECT e.*, k.place, h.highest
        FROM unnest([varchar], [bigint]) WITH ORDINALITY AS k(id, start, place)
          CROSS JOIN LATERAL (SELECT max({sequenceNumber}) AS highest FROM {event_journal}
            WHERE {persistenceId} = k.id) h
      """
          + ("LEFT JOIN LATERAL (" + FIRST_PAGE + ") e ON true");

  /**
   * The statements that insert the events of those entities that have no event, no snapshot and no
   * open write, and return their IDs. Unlike a constraint violation, a skipped entity does not fail
   * the others, and does not appear in the server's log.
   */
  record IfNew(String insert, String insertOne) {

    /**
     * The array is computed once, so that an entity's events are inserted together or not at all.
     */
    private static final String CONDITION =
        """
        WHERE e.id = ANY (ARRAY(SELECT k.id FROM unnest([varchar]) AS k(id)
          WHERE (SELECT max({sequenceNumber}) FROM {event_journal} WHERE {persistenceId} = k.id) IS NULL
            AND pg_try_advisory_xact_lock(hashtextextended(k.id, 7355026)) AND %s))
        RETURNING {persistenceId}
        """;

    private static final String NO_SNAPSHOT =
        "(SELECT max({sequenceNumber}) FROM {snapshot} WHERE {persistenceId} = k.id) IS NULL";

    static IfNew of(Config journalTables, Config snapshotTables) {
      SqlTemplate journal = new SqlTemplate(journalTables, List.of("event_journal"));
      String noSnapshot = new SqlTemplate(snapshotTables, List.of("snapshot")).expand(NO_SNAPSHOT);
      return new IfNew(
          journal.expand(INSERT + CONDITION).replace("%s", noSnapshot),
          journal.expand(forOneRow(INSERT + CONDITION)).replace("%s", noSnapshot));
    }
  }

  /**
   * Returns a statement that runs other INSERT statements together with an insert of events. Their
   * parameters precede those of the events.
   *
   * @param single whether each statement has one row, and takes values instead of arrays
   */
  static String withExtraRows(
      String insert, Collection<ExtraRow.Statement> extras, boolean single) {

    StringJoiner clauses = new StringJoiner(", ", "WITH ", "");
    int number = 0;
    for (ExtraRow.Statement extra : extras) {
      String sql =
          single ? forOneRow(extra.postgresql()) : SqlTemplate.expandArrays(extra.postgresql());
      clauses.add("extra" + number++ + " AS (" + sql + ")");
    }
    return insert.startsWith("WITH ")
        ? clauses + ", " + insert.substring("WITH ".length())
        : clauses + " " + insert;
  }

  /**
   * Replaces the arrays of a statement with values. The offset hides them from the planner, which
   * would otherwise plan every execution.
   */
  private static String forOneRow(String template) {
    return UNNEST
        .matcher(template)
        .replaceAll(
            arrays ->
                "(SELECT " + arrays.group(1).replace("[", "?::").replace("]", "") + " OFFSET 0)");
  }

  /**
   * Returns the statements for the table and column names in the plugin's {@code tables} section.
   */
  static JournalSql of(Config tables) {
    SqlTemplate template = new SqlTemplate(tables, List.of("event_journal", "event_tag"));
    return new JournalSql(
        template.expand(INSERT),
        template.expand(forOneRow(INSERT)),
        template.expand(INSERT_TAGGED),
        template.expand(SELECT_FIRST_PAGES));
  }
}
