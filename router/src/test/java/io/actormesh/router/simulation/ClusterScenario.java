package io.actormesh.router.simulation;

import static io.actormesh.router.simulation.SeededTime.MILLI;
import static io.actormesh.router.simulation.SeededTime.SECOND;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The balancing scenarios with ten callers and about ten servers. Service times are exponentially
 * distributed, with a mean of 5 ms unless stated otherwise. All weights are 1, so the callers must
 * discover the differences between the servers.
 */
enum ClusterScenario {

  /** Ten equal servers with 4 slots each, at 80% of their capacity. */
  EQUAL("equal", 10, 6_400),

  /** Twelve servers with 2, 4 or 8 slots, at 80% of their capacity. */
  MIXED_SLOTS("1:2:4 slots", 12, 8_960),

  /** Twelve single-threaded actors that need 8, 4 or 2 ms per call, at 70% of their capacity. */
  MIXED_SPEEDS("1:2:4 speeds", 12, 2_450),

  /** Ten servers, of which the first is 10 times slower. The other nine are at 70% load. */
  ONE_SLOW("one slow", 10, 5_040),

  /** Ten servers, of which the first fails every call. The other nine are at 70% load. */
  ONE_FAILING("one failing", 10, 5_040);

  private static final int CALLERS = 10;

  private final String label;
  private final int servers;
  private final double perSecond;

  ClusterScenario(String label, int servers, double perSecond) {
    this.label = label;
    this.servers = servers;
    this.perSecond = perSecond;
  }

  String label() {
    return label;
  }

  Measurement run(Contender contender, long seed, int seconds) {
    List<Integer> slots = IntStream.range(0, servers).mapToObj(this::slots).toList();
    VirtualMesh mesh = contender.newMesh(seed, slots);
    for (int i = 0; i < servers; i++) {
      VirtualServer server = mesh.server(i).withDeadline(5 * SECOND).withMeanLatency(meanNanos(i));
      if (slots.get(i) > 1) {
        server.withAsynchronousWork();
      }
    }
    mesh.server(0).withFailureRate(this == ONE_FAILING ? 1 : 0);
    mesh.addOpenLoopCallers(CALLERS, perSecond);
    return Measurement.of(mesh, 5 * SECOND, seconds * SECOND);
  }

  private int slots(int server) {
    return switch (this) {
      case MIXED_SLOTS -> 2 << (server % 3);
      case MIXED_SPEEDS -> 1;
      default -> 4;
    };
  }

  private double meanNanos(int server) {
    return switch (this) {
      case MIXED_SPEEDS -> 8.0 * MILLI / (1 << (server % 3));
      case ONE_SLOW -> (server == 0 ? 50.0 : 5.0) * MILLI;
      default -> 5.0 * MILLI;
    };
  }
}
