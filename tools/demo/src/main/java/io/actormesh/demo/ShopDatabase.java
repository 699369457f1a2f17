package io.actormesh.demo;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.SQLException;
import org.h2.tools.Server;
import org.h2.util.JdbcUtils;
import org.h2.util.Utils;

/**
 * The database in which the nodes store carts and orders: an in-memory H2 server in this process.
 */
final class ShopDatabase {

  private final Server server;

  /** Loads the journal's trigger from the shop's jar, because H2 runs triggers in the server. */
  private record TriggerClasses(ClassLoader shop) implements Utils.ClassFactory {

    @Override
    public boolean match(String name) {
      return name.startsWith("io.actormesh.state.");
    }

    @Override
    public Class<?> loadClass(String name) throws ClassNotFoundException {
      return shop.loadClass(name);
    }
  }

  private ShopDatabase(Server server) {
    this.server = server;
  }

  static ShopDatabase start(Path shopJar) throws IOException {
    // This property must be set before H2 is loaded. Binding to loopback prevents access from other
    // machines.
    System.setProperty("h2.bindAddress", "127.0.0.1");
    JdbcUtils.addClassFactory(
        new TriggerClasses(new URLClassLoader(new URL[] {shopJar.toUri().toURL()})));
    try {
      return new ShopDatabase(
          Server.createTcpServer("-tcpPort", "0", "-tcpDaemon", "-ifNotExists").start());
    } catch (SQLException e) {
      throw new IOException("Failed to start the shop's database: " + e.getMessage(), e);
    }
  }

  /** Returns the JDBC URL for {@code MESH_STATE_URL}. */
  String url() {
    // By default, H2 caches only 8 statements per connection, and the nodes use more.
    return "jdbc:h2:tcp://127.0.0.1:"
        + server.getPort()
        + "/mem:shop;DB_CLOSE_DELAY=-1;QUERY_CACHE_SIZE=64";
  }
}
