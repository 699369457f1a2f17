package io.actormesh.test.database;

import java.io.IOException;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The PostgreSQL server that the tests of this JVM share. It starts on first use, and runs until
 * the JVM exits. Thread-safe.
 */
final class SharedPostgres {

  private static @Nullable PostgresServer shared;
  private static int databases;

  private SharedPostgres() {}

  static synchronized PostgresDatabase createDatabase() throws IOException, SQLException {
    if (shared == null) {
      shared = PostgresServer.start();
    }
    databases++;
    String name = "test" + databases;
    shared.execute("create database " + name);
    return new TestDatabase(shared, name);
  }

  private record TestDatabase(PostgresServer server, String name) implements PostgresDatabase {

    @Override
    public String url() {
      return server.url(name);
    }

    @Override
    public String log() throws IOException {
      return server.log();
    }

    @Override
    public void close() {
      try {
        server.execute("drop database if exists " + name + " with (force)");
      } catch (SQLException failed) {
        throw new AssertionError("Failed to drop the database " + name, failed);
      }
    }
  }
}
