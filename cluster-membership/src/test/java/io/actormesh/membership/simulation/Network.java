package io.actormesh.membership.simulation;

import java.util.Arrays;
import java.util.function.Consumer;

/** The links between all machines. */
final class Network {

  private static final long PROBE_TIMEOUT_MILLIS = 1_000;

  private final Link[][] links;

  Network(World world, int machines) {
    this.links = new Link[machines][machines];
    for (Link[] row : links) {
      Arrays.setAll(row, i -> new Link(world));
    }
  }

  Link link(int from, int to) {
    return links[from - 1][to - 1];
  }

  Link link(Node from, Node to) {
    return link(from.machine.number, to.machine.number);
  }

  void heal() {
    for (Link[] row : links) {
      for (Link link : row) {
        link.heal();
      }
    }
  }

  void sendControl(Node from, Node to, Object message) {
    if (!from.isDisplaced()) {
      link(from, to).control.send(new Link.Packet(from, to.machine, message), false);
    }
  }

  void send(Node from, Node to, Object message, boolean large) {
    if (!from.isDisplaced()) {
      link(from, to).ordinary.send(new Link.Packet(from, to.machine, message), large);
    }
  }

  /** Returns whether a small request to the given process would get a response now. */
  boolean reaches(Node from, Node to) {
    return to.machine.process == to && !to.scheduler.isPaused() && connects(from, to);
  }

  /** Returns whether a heartbeat and its response would each take the normal latency. */
  boolean isPrompt(Node from, Node to) {
    return to.machine.process == to
        && !from.isDisplaced()
        && from.scheduler.isResponsive()
        && to.scheduler.isResponsive()
        && link(from, to).isPrompt()
        && link(to, from).isPrompt();
  }

  boolean isRefused(Node from, Node to) {
    return isRefused(from, to.machine);
  }

  boolean isRefused(Node from, Machine to) {
    Link out = link(from.machine.number, to.number);
    return !from.isDisplaced()
        && (out.has(Link.Fault.REFUSING)
            || (to.process == null
                && out.transmits()
                && link(to.number, from.machine.number).transmits()));
  }

  void probePort(Node from, Node to, Consumer<Boolean> onRefused) {
    boolean refused = isRefused(from, to);
    long millis = refused || connects(from, to) ? 1 : PROBE_TIMEOUT_MILLIS;
    from.scheduler.after(millis, () -> onRefused.accept(refused));
  }

  private boolean connects(Node from, Node to) {
    return !from.isDisplaced() && link(from, to).transmits() && link(to, from).transmits();
  }
}
