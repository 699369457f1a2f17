package io.actormesh.membership.simulation;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.formation.rule.SimulatedFormation;
import io.actormesh.membership.simulation.GossipState.Status;
import io.actormesh.test.VirtualTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The machines and processes of one run, with their supervisor, virtual time and randomness. */
final class World {

  /** The number of nanoseconds in a millisecond. */
  static final long MILLI = 1_000_000;

  final VirtualTime time = VirtualTime.startingAt(0);
  final SplittableRandom random;
  final Network network;
  final Database database = new Database(this);
  final Invariants invariants;
  final List<Machine> machines = new ArrayList<>();
  final Trace trace = new Trace();

  /** Whether calls take 6 s, so that stopping uses all of its time. */
  boolean hasSlowCalls;

  private final Protocol.Factory first;
  private final Protocol.Factory second;
  private final List<Node> nodes = new ArrayList<>();
  private final List<Node> ring = new ArrayList<>();
  private final List<Node> alive = new ArrayList<>();

  World(Schedule schedule, Protocol.Factory first, Protocol.Factory second) {
    this.random = new SplittableRandom(schedule.seed).split();
    this.first = first;
    this.second = second;
    this.network = new Network(this, schedule.size);
    this.invariants = new Invariants(this, schedule.tolerance);
    for (int number = 1; number <= schedule.size; number++) {
      machines.add(new Machine(number));
    }
  }

  /** Starts a mesh whose members are all up. They are given by number, starting with the oldest. */
  void form(List<Integer> numbers) {
    GossipState state = GossipState.EMPTY;
    for (int number : numbers) {
      state = state.withStatus(0, spawn(machine(number)).index, Status.UP);
    }
    for (Node node : processes()) {
      node.cluster.start(state, state.members);
    }
  }

  /** Starts a process that joins the mesh. A process that still has the address loses it. */
  void start(Machine machine) {
    if (machine.process != null) {
      machine.process.formation.rules.save();
    }
    Node node = spawn(machine);
    trace(node, machine.updated ? "starts with the second protocol" : "starts");
    node.scheduler.after(random.nextLong(100, 1_000), node.joiner::join);
  }

  private Node spawn(Machine machine) {
    Node node = new Node(this, machine, nodes.size(), machine.updated ? second : first);
    machine.process = node;
    machine.supervised = true;
    nodes.add(node);
    alive.add(node);
    ring.add(random.nextInt(ring.size() + 1), node);
    return node;
  }

  void onExit(Node node) {
    alive.remove(node);
    Machine machine = node.machine;
    if (machine.process == node) {
      machine.process = null;
      after(
          random.nextLong(1_000, 5_000),
          () -> {
            if (machine.supervised && machine.process == null) {
              start(machine);
            }
          });
    }
  }

  /** Returns the processes that had a disk, unless one of them still has it locked. */
  Set<NodeId> endedHoldersOf(SimulatedFormation.Disk disk) {
    List<Node> holders = nodes.stream().filter(node -> node.disk == disk).toList();
    return holders.stream().anyMatch(Node::isAlive)
        ? Set.of()
        : holders.stream().map(Node::self).collect(Collectors.toSet());
  }

  Machine machine(int number) {
    return machines.get(number - 1);
  }

  Node node(int index) {
    return nodes.get(index);
  }

  Node node(NodeId id) {
    return nodes.get((int) (id.incarnation() & Node.INDEX_MASK));
  }

  /** Returns a copy of the list of running processes. */
  List<Node> processes() {
    return new ArrayList<>(alive);
  }

  /** Returns all processes that ever started, in the random order of the heartbeat ring. */
  List<Node> ring() {
    return ring;
  }

  @Nullable Node lowestAddress(BitSet indexes) {
    Node lowest = null;
    for (int i = indexes.nextSetBit(0); i >= 0; i = indexes.nextSetBit(i + 1)) {
      if (lowest == null || node(i).machine.number < lowest.machine.number) {
        lowest = node(i);
      }
    }
    return lowest;
  }

  long nowMillis() {
    return time.nowNanos() / MILLI;
  }

  void after(long millis, Runnable task) {
    time.after(millis * MILLI, task);
  }

  void advance(long millis) {
    time.advanceTo(time.nowNanos() + millis * MILLI);
  }

  /** Advances in steps of 500 ms until the condition holds, and returns false on a timeout. */
  boolean advanceUntil(BooleanSupplier condition, long timeoutMillis) {
    for (long waited = 0; !condition.getAsBoolean(); waited += 500) {
      if (waited >= timeoutMillis) {
        return false;
      }
      advance(500);
    }
    return true;
  }

  void trace(Object subject, String event) {
    trace.add(nowMillis(), subject, event);
  }
}
