package io.actormesh.state.sql;

import java.util.List;
import java.util.function.Consumer;

/**
 * A row of another table that commits atomically with an entity's events. A constraint violation
 * fails the write like a sequence number conflict.
 *
 * @param values one value for each column of the statement: a {@code String}, {@code Long}, {@code
 *     Integer} or {@code byte[]}
 * @param onOutcome receives true after the commit, or false after a failure, before the entity
 *     learns of the outcome
 */
public record ExtraRow(Statement statement, List<Object> values, Consumer<Boolean> onOutcome) {

  /**
   * The statement that writes extra rows.
   *
   * @param postgresql an INSERT with one array parameter per column, written as {@code [type]}, as
   *     in {@code INSERT INTO t SELECT * FROM unnest([varchar], [bytea]) AS e}. It becomes part of
   *     the statement that inserts the events
   * @param portable a statement with one parameter per column, which runs once for each row in the
   *     transaction that inserts the events
   */
  public record Statement(String postgresql, String portable) {}
}
