package io.actormesh.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Assertions on the event journal table. */
final class Journal {

  /**
   * A timeout for tag queries. Pekko's default of 1 s expires while a busy JVM loads Slick's query
   * compiler.
   */
  static final String QUERY_SETTINGS =
      "jdbc-read-journal.journal-sequence-retrieval.ask-timeout = 30 s\n";

  /**
   * The query for the range of events per cart and writer. Each actor incarnation has a unique
   * writer ID.
   */
  private static final String WRITERS =
      """
      select persistence_id, min(sequence_number), max(sequence_number), count(*)
      from event_journal where persistence_id like 'cart|%'
      group by persistence_id, writer order by 1, 2
      """;

  private Journal() {}

  /**
   * Asserts that the events of each cart have no gaps and that no actor wrote an event after its
   * successor had started writing.
   */
  static void assertOneWriterAtATime(String url, String user) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url, user, "");
        Statement statement = connection.createStatement();
        ResultSet writer = statement.executeQuery(WRITERS)) {
      String cart = "";
      long last = 0;
      long events = 0;
      while (writer.next()) {
        long before = cart.equals(writer.getString(1)) ? last : 0;
        cart = writer.getString(1);
        last = writer.getLong(3);
        assertThat(writer.getLong(2)).as(cart).isEqualTo(before + 1);
        assertThat(writer.getLong(4)).as(cart).isEqualTo(last - before);
        events += last - before;
      }
      assertThat(events).isPositive();
      System.out.printf("Keyed carts: %d events, no interleaved writers%n", events);
    }
  }
}
