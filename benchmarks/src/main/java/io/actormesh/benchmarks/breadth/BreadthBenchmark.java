package io.actormesh.benchmarks.breadth;

import io.actormesh.benchmarks.durable.EventStore;
import java.sql.SQLException;
import java.util.List;

/**
 * Compares each feature with hand-written Netty, Pekko or JDBC code in the same JVM, and prints the
 * ratios of their CPU times, worst first. Exits with status 1 if a row fails or none is selected.
 *
 * <p>Arguments: prefixes of row names, such as {@code entity} or {@code http/form} (default all).
 * The system property {@code breadth.warm-up} sets the maximum seconds of warm-up per row.
 */
public final class BreadthBenchmark {

  private BreadthBenchmark() {}

  public static void main(String[] prefixes) throws SQLException {
    EventStore database = new EventStore();
    int warmUp = Integer.getInteger("breadth.warm-up", 20);
    Suite suite = new Suite(List.of(prefixes), warmUp, database.serverPid());
    // After Ctrl-C, the remaining rows would start and stop nodes during the JVM's shutdown.
    Thread halt = new Thread(() -> Runtime.getRuntime().halt(130));
    Runtime.getRuntime().addShutdownHook(halt);
    suite.group("call/", () -> CallRows.run(suite));
    suite.group("http/", () -> HttpRows.run(suite));
    BroadcastRows.run(suite);
    suite.group("guard/", () -> GuardRows.run(suite));
    suite.group("client/", () -> ClientRows.run(suite));
    suite.group("entity/", () -> EntityRows.run(suite, database));
    suite.group("delivery/", () -> DeliveryRows.run(suite, database));
    Runtime.getRuntime().removeShutdownHook(halt);
    System.exit(suite.report() ? 0 : 1);
  }
}
