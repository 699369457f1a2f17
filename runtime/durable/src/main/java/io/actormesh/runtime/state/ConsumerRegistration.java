package io.actormesh.runtime.state;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The declaration of a consumer.
 *
 * @param name the name, which is unique in the database and has at most 200 characters
 * @param fromBeginning whether the existing events become pending; only the first registration of
 *     the name decides this
 * @param derivedTable the table in which the consumer keeps rows for each key, if it is a view.
 *     Erasing a key deletes these rows and the consumer's pending events, on any node. For a
 *     consumer without such a table, erasure fails while the key has pending events
 * @param storedAfter the time after which the existing messages of a topic become pending, if they
 *     do not all; only the first registration of the name decides this
 */
public record ConsumerRegistration(
    String name,
    EventSource source,
    boolean fromBeginning,
    Optional<DerivedTable> derivedTable,
    Optional<Instant> storedAfter) {

  private static final int MAX_NAME_LENGTH = 200;

  /** A table and its key column. Both names are unquoted SQL identifiers. */
  public record DerivedTable(String table, String keyColumn) {

    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_]\\w{0,62}");

    /** Validates the names, which become part of SQL statements. */
    public DerivedTable {
      if (!IDENTIFIER.matcher(table).matches() || !IDENTIFIER.matcher(keyColumn).matches()) {
        throw new IllegalArgumentException(
            "table and key column: " + table + ", " + keyColumn + " (expected: SQL identifiers)");
      }
    }
  }

  /** Validates the name. */
  public ConsumerRegistration {
    if (name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
      throw new IllegalArgumentException(
          "consumer name: '" + name + "' (expected: 1 to " + MAX_NAME_LENGTH + " characters)");
    }
  }

  /** Creates the declaration of a consumer that receives all existing events or none. */
  public ConsumerRegistration(
      String name, EventSource source, boolean fromBeginning, Optional<DerivedTable> derivedTable) {
    this(name, source, fromBeginning, derivedTable, Optional.empty());
  }

  /** Creates the declaration of a consumer without a derived table. */
  public ConsumerRegistration(String name, EventSource source, boolean fromBeginning) {
    this(name, source, fromBeginning, Optional.empty());
  }
}
