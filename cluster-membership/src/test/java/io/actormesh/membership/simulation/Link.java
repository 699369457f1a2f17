package io.actormesh.membership.simulation;

import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.Queue;
import java.util.Set;

/**
 * One direction of the path between two machines. As in Artery, it carries a control stream and an
 * ordinary stream, each of which is an ordered TCP connection.
 */
final class Link {

  /** The faults of a link. A link can have several at a time. */
  enum Fault {
    /** All packets are lost. */
    CUT,
    /** A firewall resets all connections, so that the port appears to be closed. */
    REFUSING,
    /** Most transmissions fail, so that the streams stall for random times. */
    LOSSY,
    /** Each message is delayed by up to 800 ms. */
    SLOW,
    /** The first large message stalls the ordinary stream until the link heals. */
    BLACK_HOLE
  }

  private static final long MIN_LATENCY_NANOS = 100_000;
  private static final long MAX_LATENCY_NANOS = 2 * World.MILLI;
  private static final long MAX_SLOW_LATENCY_NANOS = 800 * World.MILLI;
  private static final long MIN_BACKOFF_MILLIS = 200;
  private static final long BACKOFF_JITTER_MILLIS = 50;
  private static final long MAX_BACKOFF_MILLIS = 6_400;
  private static final long CONNECTION_TIMEOUT_MILLIS = 20_000;
  private static final double LOSS = 0.6;

  private final World world;
  private final Set<Fault> faults = EnumSet.noneOf(Fault.class);
  final Connection control = new Connection();
  final Connection ordinary = new Connection();

  Link(World world) {
    this.world = world;
  }

  void add(Fault fault) {
    faults.add(fault);
  }

  boolean has(Fault fault) {
    return faults.contains(fault);
  }

  void heal() {
    faults.clear();
    ordinary.stalled = false;
  }

  /** Returns whether a heartbeat would arrive within the normal latency. */
  boolean isPrompt() {
    return faults.isEmpty() && control.unsent.isEmpty();
  }

  /** Returns whether one attempt to transmit a small packet succeeds. */
  boolean transmits() {
    return faults.isEmpty()
        || !(has(Fault.CUT)
            || has(Fault.REFUSING)
            || (has(Fault.LOSSY) && world.random.nextDouble() < LOSS));
  }

  /** A message in transit. Running it passes it to the process that has the target address. */
  record Packet(Node from, Machine to, Object message) implements Runnable {
    @Override
    public void run() {
      Node receiver = to.process;
      if (receiver != null) {
        receiver.receive(from, message);
      }
    }
  }

  /** An ordered stream, which retransmits with exponential backoff and gives up after 20 s. */
  final class Connection {
    private final Queue<Packet> unsent = new ArrayDeque<>(0);
    private long lastArrivalNanos;
    private boolean stalled;

    void send(Packet packet, boolean large) {
      stalled |= large && has(Fault.BLACK_HOLE);
      if (!unsent.isEmpty()) {
        unsent.add(packet);
      } else if (!stalled && transmits()) {
        deliver(packet);
      } else {
        unsent.add(packet);
        long backoffMillis = MIN_BACKOFF_MILLIS + world.random.nextLong(BACKOFF_JITTER_MILLIS);
        retransmitAfter(backoffMillis, world.nowMillis());
      }
    }

    private void retransmitAfter(long backoffMillis, long firstAttemptAt) {
      world.after(backoffMillis, () -> retransmit(backoffMillis, firstAttemptAt));
    }

    private void retransmit(long backoffMillis, long firstAttemptAt) {
      if (!stalled && transmits()) {
        while (!unsent.isEmpty()) {
          Packet packet = unsent.remove();
          if (packet.from().isAlive()) {
            deliver(packet);
          }
        }
      } else if (has(Fault.REFUSING)
          || world.nowMillis() - firstAttemptAt > CONNECTION_TIMEOUT_MILLIS) {
        unsent.clear();
      } else {
        retransmitAfter(Math.min(MAX_BACKOFF_MILLIS, 2 * backoffMillis), firstAttemptAt);
      }
    }

    private void deliver(Packet packet) {
      long now = world.time.nowNanos();
      long maxLatency = has(Fault.SLOW) ? MAX_SLOW_LATENCY_NANOS : MAX_LATENCY_NANOS;
      long latency = world.random.nextLong(MIN_LATENCY_NANOS, maxLatency);
      lastArrivalNanos = Math.max(lastArrivalNanos, now + latency);
      world.time.after(lastArrivalNanos - now, packet);
    }
  }
}
