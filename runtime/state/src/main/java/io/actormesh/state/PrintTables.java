package io.actormesh.state;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.SuppressForbidden;
import java.util.Optional;

/**
 * A command-line tool that prints the SQL script for creating the state tables. Usage: {@code java
 * -cp app.jar io.actormesh.state.PrintTables postgresql}.
 */
public final class PrintTables {

  private PrintTables() {}

  /**
   * Prints the script. The first argument is the database type as it appears in JDBC URLs, such as
   * {@code postgresql}. The optional second argument {@code consumers} selects the additional script
   * for event consumers, views and topics, which adds triggers to the journal table.
   */
  @SuppressForbidden("a command-line tool that prints its result")
  public static void main(String[] args) {
    boolean consumers = args.length == 2 && args[1].equals("consumers");
    Optional<Database> database = args.length == 1 || consumers ? Database.named(args[0]) : Optional.empty();
    if (database.isEmpty() || (consumers && !ConsumerSchema.supports(database.get()))) {
      System.err.println(
          "Usage: PrintTables <database>, where <database> is one of: " + Database.names() + "\n   or: PrintTables <postgresql or h2> consumers");
      System.exit(2);
    }
    System.out.println(consumers ? ConsumerSchema.script(database.orElseThrow(), ConsumerSchema.journal(ConfigFactory.load())) : Schema.all(database.orElseThrow()));
  }
}
