package io.actormesh.it;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;

/**
 * A temporary fault that a test injects into a mesh.
 *
 * @param node the index of the affected node
 * @param other the index of the second node, for faults that involve two nodes
 */
record Fault(Kind kind, int node, int other, Duration duration) {

  private static final int MIN_MILLIS = 500;
  private static final int RANGE_MILLIS = 15_000;

  /** The type of fault. */
  enum Kind {
    /** The node cannot reach any other node. */
    ISOLATED,
    /** The two nodes can reach each other but no other node. */
    PAIR_ISOLATED,
    /** The two nodes cannot reach each other, but all other nodes can reach both. */
    PAIR_DISCONNECTED,
    /** Traffic from the node to the other node is dropped. The opposite direction still works. */
    ONE_WAY,
    /** A firewall resets the other nodes' connections to the node, as if its process had died. */
    REJECTED,
    /** The node's process is killed. */
    KILLED,
    /** The node's open connections are broken. */
    CONNECTIONS_LOST,
    /** Traffic between the two nodes is delayed. */
    SLOW
  }

  /**
   * Returns a random sequence of faults that is determined by the seed. Each fault must be healed
   * before the next is applied.
   */
  static List<Fault> random(long seed, int count, int nodes, Set<Kind> kinds) {
    Random random = new Random(seed);
    List<Kind> possible = kinds.stream().sorted().toList();
    List<Fault> faults = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int node = random.nextInt(nodes);
      int other = (node + 1 + random.nextInt(nodes - 1)) % nodes;
      Duration duration = Duration.ofMillis(MIN_MILLIS + random.nextInt(RANGE_MILLIS));
      faults.add(new Fault(possible.get(random.nextInt(possible.size())), node, other, duration));
    }
    return faults;
  }

  /** Parses the format of {@link #toString}. */
  static Fault parse(String text) {
    List<String> parts = Arrays.asList(text.split(":", -1));
    return new Fault(
        Kind.valueOf(parts.get(0).toUpperCase(Locale.ROOT)),
        Integer.parseInt(parts.get(1)),
        Integer.parseInt(parts.get(2)),
        Duration.ofMillis(Long.parseLong(parts.get(3))));
  }

  @Override
  public String toString() {
    return kind.name().toLowerCase(Locale.ROOT)
        + ":"
        + node
        + ":"
        + other
        + ":"
        + duration.toMillis();
  }
}
