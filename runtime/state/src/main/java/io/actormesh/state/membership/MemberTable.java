package io.actormesh.state.membership;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterReply;
import io.actormesh.membership.arbiter.ArbiterRequest;
import io.actormesh.membership.arbiter.ArbiterRow;
import io.actormesh.membership.arbiter.ArbiterStore;
import io.actormesh.state.connection.DedicatedConnection;
import io.actormesh.state.connection.PostgresHistory;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.NumberedSql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The {@link ArbiterStore} on PostgreSQL. Each transaction takes one round trip, so a node that
 * pauses or dies holds no lock. The server's clock decides only when a row is deleted.
 */
public final class MemberTable implements ArbiterStore {

  /**
   * The SQL condition that is true if a process wrote its lease bound {@code b} to this table, and
   * false if the row is a copy, as after restoring a dump. The bound is stored in a second row of
   * the process, which also records the object IDs of the table.
   *
   * <p>Another server can assign the same IDs to a restored dump, so one of two further values must
   * match: the server's system identifier, which {@code pg_repack} preserves, or the ID of the
   * writing transaction, which {@code pg_upgrade} preserves. An unknown system identifier is 0 and
   * always matches, because mistaking the row of a running process for a copy would run its
   * singletons twice.
   */
  private static final String IS_ORIGINAL =
      "(b.address = (@table) AND (b.renewal = b.xmin::text::bigint OR b.token IN (0, ?10) OR ?10 = 0))";

  /**
   * The same test for a row without a bound, which a backup may contain. No process writes its row
   * and its announcement in one transaction, but a restore does.
   */
  private static final String IS_ORIGINAL_WITHOUT_BOUND =
      """
      NOT EXISTS (SELECT FROM actormesh_member m JOIN actormesh_member a USING (incarnation)
        WHERE incarnation = e.incarnation AND m.mesh = ?1 AND a.mesh = '$announcement' AND a.xmin = m.xmin)
      """;

  /**
   * The renewal and the snapshot. Its commit also waits for the replication of all that it has
   * read.
   */
  private static final NumberedSql RENEW =
      statement(
          """
          WITH renewed AS (
            INSERT INTO actormesh_member AS m (mesh, incarnation, address, state, renewal, hold, token)
            VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)
            ON CONFLICT (mesh, incarnation) DO UPDATE SET state = greatest(m.state, excluded.state),
              renewal = excluded.renewal, hold = excluded.hold, token = excluded.token, changed = now()
            WHERE m.renewal < excluded.renewal AND (m.state < @REVOKED OR excluded.state = @STOPPED)
            RETURNING *),
          declared AS (
            INSERT INTO actormesh_member AS b (mesh, incarnation, format, address, state, renewal, hold, token)
            SELECT '$bound', incarnation, 2, @table, @STOPPED, txid_current() % 4294967296, ?9, ?10 FROM renewed
            ON CONFLICT (mesh, incarnation) DO UPDATE
            SET address = excluded.address, renewal = excluded.renewal, hold = excluded.hold,
              token = excluded.token, changed = now()
            WHERE (b.hold, b.address, b.token, b.renewal)
              <> (excluded.hold, excluded.address, excluded.token, b.xmin::text::bigint)),
          everyone AS (
            SELECT * FROM renewed UNION ALL SELECT * FROM actormesh_member
            WHERE mesh = ?1 AND incarnation NOT IN (SELECT incarnation FROM renewed))
          SELECT e.*, b.hold AS bound, NOT coalesce(@original, @withoutBound) AS copied,
            (SELECT max(token) FROM everyone) AS highest, (@history) AS history
          FROM everyone e LEFT JOIN actormesh_member b ON b.mesh = '$bound' AND b.incarnation = e.incarnation
          WHERE e.state < @STOPPED OR e.incarnation = ?2 OR e.incarnation = ANY (?8)
          """
              .replace("@original", IS_ORIGINAL)
              .replace("@withoutBound", IS_ORIGINAL_WITHOUT_BOUND)
              .replace("@table", PostgresHistory.tables(ArbiterSchema.MEMBERS))
              .replace("@history", PostgresHistory.fingerprint(ArbiterSchema.MEMBERS)));

  /** The start of a transaction whose later statements see all earlier changes and claims. */
  private static final String LOCK =
      "BEGIN ISOLATION LEVEL READ COMMITTED; SELECT pg_advisory_xact_lock(7355027);";

  private static final NumberedSql CHANGE =
      statement(
          LOCK
              + """
              INSERT INTO actormesh_member AS m (mesh, incarnation, address, state)
              SELECT voter.mesh, c.* FROM unnest(?3::bigint[], ?4::text[], ?5::int[]) c, actormesh_member voter
              WHERE voter.mesh = ?1 AND voter.incarnation = ?2 AND voter.state = @VOTER
              ON CONFLICT (mesh, incarnation) DO UPDATE SET state = excluded.state, changed = now()
              WHERE m.state < excluded.state;
              COMMIT
              """);

  private static final NumberedSql STOP_PREDECESSORS =
      statement(
          LOCK
              + """
              UPDATE actormesh_member SET state = @STOPPED, changed = now()
              WHERE mesh = ?1 AND (incarnation, renewal) IN (SELECT * FROM unnest(?3::bigint[], ?4::bigint[]));
              COMMIT
              """);

  /** The claim. The row locks keep a renewal from committing between its check and its update. */
  private static final NumberedSql CLAIM =
      statement(
          LOCK
              + """
              SELECT FROM actormesh_member WHERE mesh = ?1 AND state < @STOPPED FOR UPDATE;
              WITH live AS (
                SELECT mesh, incarnation, state, incarnation = ?2 AS own,
                  (incarnation, renewal) IN (SELECT * FROM unnest(?3::bigint[], ?4::bigint[])) AS expired
                FROM actormesh_member WHERE mesh = ?1 AND state < @STOPPED)
              UPDATE actormesh_member m
              SET state = CASE WHEN live.own THEN @VOTER ELSE @STOPPED END, changed = now()
              FROM live WHERE (m.mesh, m.incarnation) = (live.mesh, live.incarnation)
                AND (live.own OR live.expired) AND EXISTS (SELECT FROM live WHERE own AND state < @VOTER)
                AND NOT EXISTS (SELECT FROM live WHERE NOT expired AND state > (SELECT state FROM live WHERE own));
              COMMIT
              """);

  /**
   * The deletion of old rows, except that of the highest token. A process whose row is deleted
   * inserts it again without a vote.
   */
  private static final NumberedSql CLEAN_UP =
      statement(
          """
          DELETE FROM actormesh_member WHERE (mesh, incarnation) IN (
            SELECT mesh, incarnation FROM actormesh_member WHERE mesh = ?1
              AND changed < now() - CASE state WHEN @STARTING THEN interval '1 min' WHEN @STOPPED THEN '1 hour' END
              AND token <= (SELECT token FROM actormesh_member WHERE mesh = ?1 AND incarnation = ?2)
            FOR UPDATE SKIP LOCKED)
          """);

  private static final String CLEAN_UP_BOUNDS =
      """
      DELETE FROM actormesh_member WHERE (mesh, incarnation) IN (
        SELECT mesh, incarnation FROM actormesh_member b WHERE mesh = '$bound' AND NOT EXISTS (
          SELECT FROM actormesh_member m WHERE m.incarnation = b.incarnation AND m.mesh NOT LIKE '$%')
        FOR UPDATE SKIP LOCKED)
      """;

  /** The number of exchanges between deletions, which is about five minutes. */
  private static final int CLEAN_UP_EVERY = 500;

  private record Result(ArbiterRow row, long token, String history) {}

  private final DedicatedConnection database;
  private final String mesh;
  private long exchanges;
  private boolean cleanUpDue;

  public MemberTable(DedicatedConnection database, String mesh) {
    this.database = database;
    this.mesh = mesh;
  }

  /** Returns a statement in which the names of states, such as {@code @VOTER}, become codes. */
  static NumberedSql statement(String sql) {
    String text = sql;
    for (ArbiterRow.State state : ArbiterRow.State.values()) {
      text = text.replace("@" + state.name(), Integer.toString(state.code()));
    }
    return new NumberedSql(text);
  }

  @Override
  public ArbiterReply exchange(ArbiterRequest request) {
    long self = request.own().id().incarnation();
    List<ArbiterRow> claim = request.claim();
    return database.run(
        connection -> {
          if (!request.changes().isEmpty()) {
            change(connection, self, request.changes());
          }
          if (!request.predecessors().isEmpty()) {
            stop(connection, STOP_PREDECESSORS, self, request.predecessors());
          }
          if (claim != null) {
            stop(connection, CLAIM, self, claim);
          }
          ArbiterReply reply = renew(connection, request);
          // The second renewal is the first that carries the highest token.
          cleanUpDue |= exchanges++ % CLEAN_UP_EVERY == 1;
          if (cleanUpDue && !isStarting(request.own().id(), reply)) {
            cleanUpDue = false;
            Jdbc.update(connection, CLEAN_UP.text(), CLEAN_UP.arguments(mesh, self));
            Jdbc.update(connection, CLEAN_UP_BOUNDS);
          }
          return reply;
        });
  }

  /** A starting process deletes no rows, because it may have to wait for their processes. */
  private static boolean isStarting(NodeId self, ArbiterReply reply) {
    return reply.rows().stream()
        .anyMatch(row -> row.id().equals(self) && row.state() == ArbiterRow.State.STARTING);
  }

  private void change(Connection connection, long self, Map<NodeId, ArbiterRow.State> changes)
      throws SQLException {
    Jdbc.run(
        connection,
        CHANGE.text(),
        CHANGE.arguments(
            mesh,
            self,
            incarnations(changes.keySet()),
            changes.keySet().stream().map(NodeId::address).toArray(String[]::new),
            changes.values().stream().mapToInt(ArbiterRow.State::code).toArray()));
  }

  private void stop(Connection connection, NumberedSql statement, long self, List<ArbiterRow> rows)
      throws SQLException {
    Jdbc.run(
        connection,
        statement.text(),
        statement.arguments(
            mesh,
            self,
            incarnations(rows.stream().map(ArbiterRow::id).toList()),
            rows.stream().mapToLong(ArbiterRow::renewal).toArray()));
  }

  private ArbiterReply renew(Connection connection, ArbiterRequest request) throws SQLException {
    ArbiterRow own = request.own();
    long self = own.id().incarnation();
    List<Result> results =
        Jdbc.query(
            connection,
            RENEW.text(),
            MemberTable::read,
            RENEW.arguments(
                mesh,
                self,
                own.id().address(),
                own.state().code(),
                own.renewal(),
                own.hold(),
                request.token(),
                incarnations(request.watched()),
                own.bound(),
                systemIdentifier()));
    Result first =
        results.stream()
            .findFirst()
            .orElseThrow(() -> new SQLException("The row of this node was inserted concurrently"));
    database.requireSameServer(first.history());
    return new ArbiterReply(
        results.stream().map(Result::row).toList(), first.token(), first.history());
  }

  private long systemIdentifier() {
    String system = Objects.requireNonNull(database.history()).system();
    return system.isEmpty() ? 0 : Long.parseLong(system);
  }

  private static Result read(ResultSet row) throws SQLException {
    ArbiterSchema.requireFormat(row, ArbiterSchema.MEMBERS);
    return new Result(
        new ArbiterRow(
            new NodeId(row.getString("address"), row.getLong("incarnation")),
            ArbiterRow.State.of(row.getInt("state")),
            row.getLong("renewal"),
            row.getLong("hold"),
            Objects.requireNonNullElse(row.getObject("bound", Long.class), ArbiterRow.UNLIMITED),
            row.getBoolean("copied")),
        row.getLong("highest"),
        row.getString("history"));
  }

  private static long[] incarnations(Collection<NodeId> nodes) {
    return nodes.stream().mapToLong(NodeId::incarnation).toArray();
  }

  @Override
  public void close() {
    database.close();
  }
}
