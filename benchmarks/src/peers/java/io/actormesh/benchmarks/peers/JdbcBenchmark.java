package io.actormesh.benchmarks.peers;

import com.zaxxer.hikari.HikariDataSource;
import io.actormesh.benchmarks.calls.Backend;
import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.catalina.startup.Tomcat;
import org.apache.pekko.actor.typed.ActorRef;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;

/**
 * Measures HTTP requests whose handler blocks on a 20 ms PostgreSQL query, with a HikariCP pool of
 * 20 connections. Actormesh and Spring MVC on Tomcat each run in their own JVM, with their
 * defaults. Only successful responses count.
 *
 * <p>Arguments: the numbers of concurrent clients (default 20 and 64), each of which runs three
 * alternating rounds of 5 s.
 */
public final class JdbcBenchmark {
  /** A request for one query. */
  public record Query(ActorRef<Integer> replyTo) {}

  private JdbcBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    String mesh = Backends.run(Server.class, "mesh").readyInfo();
    String spring = Backends.run(Server.class, "spring").readyInfo();
    for (String clients : arguments.length == 0 ? List.of("20", "64") : List.of(arguments)) {
      for (int round = 0; round < 3; round++) {
        System.out.println(
            clients
                + " clients: Actormesh "
                + measure(mesh, clients)
                + "; Spring MVC "
                + measure(spring, clients));
      }
    }
    Runtime.getRuntime().halt(0);
  }

  private static String measure(String port, String clients) throws IOException {
    Process wrk =
        new ProcessBuilder(
                "wrk", "-t1", "-d5s", "-c" + clients, "http://127.0.0.1:" + port + "/query")
            .start();
    String output = new String(wrk.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    double failed = number(output, "responses: (\\d+)");
    double seconds = number(output, "requests in ([\\d.]+)s");
    return String.format(
        Locale.ROOT,
        "%.0f/s, %.0f failed",
        (number(output, "(\\d+) requests in") - failed) / seconds,
        failed);
  }

  private static double number(String output, String pattern) {
    return Pattern.compile(pattern)
        .matcher(output)
        .results()
        .mapToDouble(match -> Double.parseDouble(match.group(1)))
        .sum();
  }

  /** The JVM of one contender, and the handler that both share. */
  @RestController
  @EnableWebMvc
  public static final class Server {
    private final HikariDataSource pool = new HikariDataSource();

    public Server() {
      pool.setJdbcUrl("jdbc:postgresql://127.0.0.1:" + System.getenv("PGPORT") + "/postgres");
      pool.setUsername(System.getenv("PGUSER"));
      pool.setMaximumPoolSize(20);
    }

    @GetMapping("/query")
    public int query() throws SQLException {
      try (Connection connection = pool.getConnection();
          PreparedStatement query = connection.prepareStatement("select 1 from pg_sleep(0.02)");
          ResultSet rows = query.executeQuery()) {
        return rows.next() ? rows.getInt(1) : 0;
      }
    }

    public static void main(String[] arguments) throws Exception {
      System.out.println(
          "ready " + (arguments[0].equals("mesh") ? new Server().startMesh() : startSpring()));
      Backend.awaitParent();
      Runtime.getRuntime().halt(0);
    }

    private int startMesh() {
      ServiceContract<Query> contract = ServiceContract.of("queries", Query.class);
      return MeshNode.builder()
          .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "0", "MESH_ADMIN_PORT", "0"))
          .hostWith(
              contract,
              clients ->
                  clients
                      .handlers(contract)
                      .on(Query.class, Query::replyTo, (call, bound) -> query())
                      .build())
          .expose(contract, http -> http.get("/query", Query.class))
          .start()
          .httpPort()
          .orElseThrow();
    }

    private static int startSpring() throws Exception {
      var beans = new AnnotationConfigWebApplicationContext();
      beans.register(Server.class);
      Tomcat tomcat = new Tomcat();
      tomcat.setBaseDir(Files.createTempDirectory("tomcat").toString());
      tomcat.setPort(0);
      tomcat.getConnector().setProperty("address", "127.0.0.1");
      var servlet =
          Tomcat.addServlet(tomcat.addContext("", null), "mvc", new DispatcherServlet(beans));
      servlet.addMapping("/");
      servlet.setLoadOnStartup(1);
      tomcat.start();
      return tomcat.getConnector().getLocalPort();
    }
  }
}
