package io.actormesh.membership.simulation;

import io.actormesh.membership.simulation.GossipState.Status;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** A model of Pekko Cluster on one node: its periodic tasks, leader actions and shutdown. */
final class ClusterDaemon {

  private enum Signal {
    /** The sender has removed the recipient. */
    QUARANTINED,
    /** The sender is exiting and has handed over its work. */
    EXITED
  }

  private static final long TICK_MILLIS = 250;
  private static final int TICKS_UNTIL_WEAKLY_UP = 28;
  private static final int MAX_TICKS_WHILE_DOWN = 4;

  private final World world;
  private final Node node;
  private final FailureDetector detector;
  private final Resolver resolver;
  private final BitSet exited = new BitSet();
  final Gossiper gossiper;
  private boolean running;
  private boolean leader;
  private int ticks;
  private int ticksWithoutConvergence;
  private int ticksWhileDown;

  ClusterDaemon(World world, Node node) {
    this.world = world;
    this.node = node;
    this.gossiper = new Gossiper(world, node, this::onChange);
    this.detector = new FailureDetector(world, node);
    this.resolver = new Resolver(world, node);
  }

  void start(GossipState state, BitSet seen) {
    running = true;
    ticks = world.random.nextInt(4);
    node.scheduler.after(world.random.nextLong(TICK_MILLIS), this::tick);
    gossiper.adopt(state, seen);
  }

  /** Returns whether this node has joined and has not shut down. */
  boolean isRunning() {
    return running && node.isAlive();
  }

  boolean isLeader() {
    return leader;
  }

  GossipState state() {
    return gossiper.state();
  }

  Status status() {
    return state().status(node.index);
  }

  boolean hasRemoved(Node other) {
    return state().status(other.index) == Status.REMOVED;
  }

  /** Returns whether a process has been removed or has handed over its work. */
  boolean isGone(int index) {
    return state().status(index) == Status.REMOVED || exited.get(index);
  }

  /** Handles Pekko's messages and those of quarantined nodes, and returns false for all others. */
  boolean receive(Node from, Object message) {
    if (message == Signal.QUARANTINED) {
      if (state().members.get(from.index) && status() != Status.DOWN) {
        world.trace(node, "is quarantined by " + from);
        down(node);
      }
    } else if (hasRemoved(from)) {
      world.network.sendControl(node, from, Signal.QUARANTINED);
    } else if (message instanceof Gossiper.Envelope envelope) {
      gossiper.receive(from, envelope);
    } else if (message == Signal.EXITED) {
      exited.set(from.index);
      node.work.assign();
    } else {
      return detector.receive(from, message);
    }
    return true;
  }

  void down(Node member) {
    if (isMember(member) && state().status(member.index) != Status.DOWN) {
      gossiper.update(move(state(), member.index, Status.DOWN));
      if (member == node) {
        gossiper.spread();
      } else {
        gossiper.sendTo(member);
      }
    }
  }

  /** Marks another member as permanently unreachable. */
  void terminate(Node member) {
    if (isMember(member) && !state().entry(node.index).terminated().get(member.index)) {
      GossipState.Entry own = state().entry(node.index);
      BitSet added = Bits.of(member.index);
      gossiper.update(
          state()
              .withObservations(
                  node.index,
                  Bits.union(own.unreachable(), added),
                  Bits.union(own.terminated(), added)));
    }
  }

  private boolean isMember(Node member) {
    return isRunning() && state().members.get(member.index);
  }

  void leave() {
    if (isRunning() && status().compareTo(Status.LEAVING) < 0) {
      gossiper.update(move(state(), node.index, Status.LEAVING));
      gossiper.gossip();
    }
  }

  private void onChange() {
    leader = electLeader() == node;
    resolver.onChange(state());
    node.publish(state());
  }

  /** Returns the reachable member with the lowest address, preferring those that are voters. */
  private @Nullable Node electLeader() {
    GossipState state = state();
    BitSet candidates = Bits.difference(state.members, state.unreachable);
    candidates.set(node.index);
    candidates.andNot(state.departing);
    if (candidates.intersects(state.voters)) {
      candidates.and(state.voters);
    }
    return world.lowestAddress(candidates);
  }

  private void tick() {
    ticks++;
    detector.tick(ticks % 4 == 0);
    if (ticks % 2 == 0) {
      gossiper.tick();
    }
    if (ticks % 4 == 1) {
      resolver.tick();
    }
    if (leader && !state().allUp) {
      lead();
    }
    if (status() == Status.EXITING) {
      gossiper.spread();
      Bits.forEach(
          state().members, i -> world.network.send(node, world.node(i), Signal.EXITED, false));
      node.onLeft();
    } else if (status() == Status.DOWN && hasSpreadDowning()) {
      gossiper.spread();
      running = false;
      node.onDowned();
    } else {
      node.scheduler.after(TICK_MILLIS, this::tick);
    }
  }

  private boolean hasSpreadDowning() {
    return ticksWhileDown++ >= MAX_TICKS_WHILE_DOWN
        || Bits.containsAll(Bits.union(gossiper.seen(), state().unreachable), state().departing);
  }

  private void lead() {
    GossipState state = state();
    BitSet blocking = Bits.difference(state.unreachableForConvergence, state.departing);
    blocking.or(Bits.difference(state.voters, gossiper.seen()));
    blocking.andNot(exited);
    blocking.clear(node.index);
    boolean converged = blocking.isEmpty();
    ticksWithoutConvergence = converged ? 0 : ticksWithoutConvergence + 1;
    GossipState next = state;
    for (int i = state.members.nextSetBit(0); i >= 0; i = state.members.nextSetBit(i + 1)) {
      Status status = converged ? onConvergence(state, i) : withoutConvergence(state, i);
      if (status != state.status(i)) {
        next = move(next, i, status);
      }
    }
    if (next != state) {
      gossiper.update(next);
    }
  }

  private Status onConvergence(GossipState state, int member) {
    boolean unreachable = state.unreachable.get(member);
    return switch (state.status(member)) {
      case JOINING, WEAKLY_UP -> Status.UP;
      case LEAVING -> Status.EXITING;
      case EXITING -> unreachable || exited.get(member) ? Status.REMOVED : Status.EXITING;
      case DOWN -> unreachable ? Status.REMOVED : Status.DOWN;
      default -> state.status(member);
    };
  }

  private Status withoutConvergence(GossipState state, int member) {
    return ticksWithoutConvergence >= TICKS_UNTIL_WEAKLY_UP
            && state.status(member) == Status.JOINING
            && !state.unreachableForConvergence.get(member)
        ? Status.WEAKLY_UP
        : state.status(member);
  }

  /** Returns the state in which this node has changed a status, and traces the change. */
  GossipState move(GossipState state, int member, Status status) {
    world.trace(node, "moves " + world.node(member) + " to " + status);
    return state.withStatus(node.index, member, status);
  }
}
