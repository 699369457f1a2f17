package io.actormesh.throttle.simulation;

import io.actormesh.throttle.ConcurrencyLimiter;
import io.actormesh.throttle.FixedLimit;
import io.actormesh.throttle.Limit;

/** The places where the requests of a simulated server with 8 workers can queue. */
enum QueueLocation {
  INSTANCE("Requests wait in the server's queue"),
  SHARED_CPU("Requests share the processors of a dependency"),
  POOL("Requests wait for the connection pool of a dependency");

  static final long SERVICE_TIME = 10 * Simulation.MILLI;
  static final int WORKERS = 8;

  /** The capacity in requests per second. */
  static final double CAPACITY = WORKERS * 1e9 / SERVICE_TIME;

  final String description;

  QueueLocation(String description) {
    this.description = description;
  }

  /** Returns a simulation of this server behind a bare limit. The timeout is 1 second. */
  Simulation behind(Limit limit, long seed) {
    return simulation(server(), limit, seed);
  }

  /** Returns a simulation of this server behind an instance's queue and default limit. */
  Simulation behindInstance(long seed) {
    int maxRunning = this == INSTANCE ? WORKERS : InstanceServer.DEFAULT_MAX_RUNNING;
    return simulation(new InstanceServer(maxRunning, server()), noLimit(), seed);
  }

  static Limit noLimit() {
    return new FixedLimit(1_000_000);
  }

  static Simulation simulation(Server server, Limit limit, long seed) {
    return new Simulation(
        server, new ConcurrencyLimiter("limit", limit), SERVICE_TIME, Simulation.SECOND, seed);
  }

  private Server server() {
    return switch (this) {
      case INSTANCE -> Server.queueing(WORKERS);
      case SHARED_CPU -> Server.sharing(WORKERS);
      case POOL -> Server.pool(WORKERS);
    };
  }
}
