package io.actormesh.it.durable;

import io.actormesh.test.database.PostgresServer;
import java.io.IOException;
import java.sql.SQLException;

/**
 * The database {@code shop} of the manual's commands, on a server of its own.
 *
 * @param url the JDBC URL for the nodes
 */
record ShopDatabase(PostgresServer server, String url) {

  private static final String NAME = "shop";

  static ShopDatabase start() throws IOException, SQLException {
    PostgresServer server = PostgresServer.startUnrelated();
    server.execute("CREATE DATABASE " + NAME);
    server.execute("ALTER SYSTEM SET wal_level = logical");
    return new ShopDatabase(server, StrayMesh.publish(server, NAME));
  }

  ShopDatabase startStandby() throws IOException {
    PostgresServer standby = server.startStandby();
    return new ShopDatabase(standby, StrayMesh.publish(standby, NAME));
  }

  /** Returns a JDBC URL that lists this server and its standby. */
  String urlWith(ShopDatabase standby) {
    return url.replace("/" + NAME, standby.url.replace("jdbc:postgresql://", ","));
  }

  /** Returns a line of a shell script that assigns the URL for {@code psql} to a variable. */
  String as(String variable) {
    return variable + "=postgresql://shop@127.0.0.1:" + server.port() + "/" + NAME + "\n";
  }
}
