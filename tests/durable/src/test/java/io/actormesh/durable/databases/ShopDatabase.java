package io.actormesh.durable.databases;

import io.actormesh.test.database.PostgresServer;
import java.sql.SQLException;

/** The database {@code shop} of the manual's commands, on a server of its own. */
record ShopDatabase(PostgresServer server) {

  private static final String NAME = "shop";

  static ShopDatabase createIn(PostgresServer server) throws SQLException {
    server.execute("CREATE DATABASE " + NAME);
    return new ShopDatabase(server);
  }

  String url() {
    return server.url(NAME);
  }

  /** Returns a JDBC URL that lists this server and its standby. */
  String urlWith(ShopDatabase standby) {
    return url().replace("/" + NAME, standby.url().replace("jdbc:postgresql://", ","));
  }

  /** Returns a line of a shell script that assigns the URL for {@code psql} to a variable. */
  String as(String variable) {
    return variable + "=postgresql://shop@127.0.0.1:" + server.port() + "/" + NAME + "\n";
  }
}
