package io.actormesh.state.sql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * A PostgreSQL sequence that numbers the rows of a table. All methods block, and read at most one
 * index entry of the table.
 *
 * @param name the quoted name of the sequence, with its schema
 * @param literal the name as a string literal
 * @param table the quoted name of the table, with its schema
 * @param column the quoted name of the column
 * @param indexes the names of the indexes that start with the column
 * @param readable whether this user can read the sequence and the table
 * @param usable whether this user can take a value from the sequence
 * @param writable whether this user can set the sequence
 */
public record TableSequence(
    String name,
    String literal,
    String table,
    String column,
    List<String> indexes,
    boolean readable,
    boolean usable,
    boolean writable) {

  /**
   * The query for the sequence of a serial or identity column, or of a column's default. With
   * another increment, several servers may number the rows, and the maximum then proves nothing.
   */
  private static final String FIND =
      """
      SELECT n.name, quote_literal(n.name), c.relnamespace::regnamespace || '.' || quote_ident(c.relname),
        quote_ident(a.attname),
        ARRAY(SELECT x.relname::text FROM pg_index i JOIN pg_class x ON x.oid = i.indexrelid
          WHERE i.indrelid = c.oid AND i.indkey[0] = a.attnum AND i.indisvalid AND i.indpred IS NULL),
        has_sequence_privilege(s.oid, 'SELECT, USAGE') AND has_table_privilege(c.oid, 'SELECT'),
        has_sequence_privilege(s.oid, 'USAGE, UPDATE'), has_sequence_privilege(s.oid, 'UPDATE')
      FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid
        JOIN pg_sequence q ON q.seqincrement = 1 AND q.seqrelid IN (
          SELECT objid FROM pg_depend WHERE classid = 'pg_class'::regclass
            AND refclassid = classid AND refobjid = c.oid AND refobjsubid = a.attnum AND deptype = 'i'
          UNION SELECT p.refobjid FROM pg_attrdef d JOIN pg_depend p ON p.objid = d.oid
            WHERE p.classid = 'pg_attrdef'::regclass AND d.adrelid = c.oid AND d.adnum = a.attnum)
        JOIN pg_class s ON s.oid = q.seqrelid,
        concat(s.relnamespace::regnamespace, '.', quote_ident(s.relname)) AS n(name)
      WHERE c.oid = to_regclass(?) AND a.attname = (parse_ident(?))[1]
      """;

  /**
   * Returns the sequence of a column, or empty if it or the table does not exist. This needs no
   * privilege on either.
   *
   * @param table the name of the table, as in a statement
   * @param column the name of the column, as in a statement
   */
  public static Optional<TableSequence> find(Connection connection, String table, String column)
      throws SQLException {
    return Jdbc.first(connection, FIND, TableSequence::from, table, column);
  }

  private static TableSequence from(ResultSet row) throws SQLException {
    return new TableSequence(
        row.getString(1),
        row.getString(2),
        row.getString(3),
        row.getString(4),
        List.of((String[]) row.getArray(5).getArray()),
        row.getBoolean(6),
        row.getBoolean(7),
        row.getBoolean(8));
  }

  /**
   * Returns whether the table has a higher value than the sequence. Returns false if this user
   * cannot tell, or if the table would have to be scanned.
   */
  public boolean isBehind(Connection connection) throws SQLException {
    if (!readable || indexes.isEmpty()) {
      return false;
    }
    // A new or restarted sequence has no last value, so only its next value reveals its position.
    String position = usable ? "coalesce(" + last() + ", nextval(" + literal + "))" : last();
    // A concurrent insert is harmless, because the statement's snapshot precedes the position.
    return Jdbc.exists(
        connection,
        ("SELECT 1 FROM (SELECT max(" + column + ") AS highest FROM " + table + " OFFSET 0) t")
            + (" WHERE CASE WHEN highest IS NOT NULL THEN highest > " + position + " END"));
  }

  /** Returns the statement that advances the sequence. It has no effect if it is repeated. */
  public String repair() {
    String highest = "max(" + column + ")";
    return ("SELECT setval(" + literal + ", " + highest + ") FROM " + table)
        + (" HAVING " + highest + " > coalesce(" + last() + ", 0);");
  }

  /** Returns the sentence that states the problem. */
  public String problem() {
    return "The sequence "
        + name
        + " is behind the table "
        + table
        + ", as after a move by logical replication.";
  }

  /** Returns the problem, followed by the statement that solves it. */
  public String advice() {
    return problem() + " As its owner, run: " + repair();
  }

  private String last() {
    return "pg_sequence_last_value(" + literal + ")";
  }
}
