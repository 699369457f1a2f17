package io.actormesh.membership.simulation;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterReply;
import io.actormesh.membership.arbiter.ArbiterRequest;
import io.actormesh.membership.formation.rule.SimulatedFormation;
import io.actormesh.membership.simulation.GossipState.Status;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** One process: its Pekko Cluster, its work and its protocol. */
final class Node implements Host {

  private enum Registry {
    /** An update of the service registry, which matters only because it is large. */
    UPDATE
  }

  /** The mask of the bits of an incarnation that hold the index. The other bits are random. */
  static final int INDEX_MASK = 0xffff;

  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(20);
  private static final long KILL_AFTER_DRAIN_MILLIS = 40_000;
  private static final long WALL_ORIGIN_MILLIS = 1_800_000_000_000L;

  /** The position of this process in the order in which all processes started. */
  final int index;

  final Machine machine;
  final SimulatedFormation.Disk disk;
  final Scheduler scheduler;
  final ClusterDaemon cluster;
  final Joiner joiner;
  final Formation formation;
  final Work work;
  private final World world;
  private final NodeId id;
  private final Views views;
  private final Protocol protocol;
  private BitSet members = new BitSet();
  private boolean alive = true;
  private boolean ready;

  Node(World world, Machine machine, int index, Protocol.Factory factory) {
    this.world = world;
    this.machine = machine;
    this.disk = machine.disk;
    this.index = index;
    this.id = new NodeId(machine.address, (world.random.nextLong() & ~INDEX_MASK) | index);
    this.scheduler = new Scheduler(world, this);
    this.cluster = new ClusterDaemon(world, this);
    this.joiner = new Joiner(world, this);
    this.work = new Work(world, this);
    this.views = new Views(world, this);
    this.protocol = factory.create(this);
    this.formation = new Formation(world, this);
  }

  Protocol protocol() {
    return protocol;
  }

  boolean isAlive() {
    return alive;
  }

  /** Returns whether this process has lost its address, and with it all connectivity. */
  boolean isDisplaced() {
    return machine.process != this;
  }

  void receive(Node from, Object message) {
    scheduler.receive(
        () -> {
          if (!cluster.receive(from, message)
              && !joiner.receive(from, message)
              && message != Registry.UPDATE) {
            protocol.onMessage(from.id, message);
          }
        });
  }

  /** Passes a new version of the gossip to the protocol, and then to the work. */
  void publish(GossipState state) {
    if (!state.members.equals(members)) {
      if (cluster.isRunning() && world.nowMillis() > 0) {
        Bits.forEach(state.members, this::replicateRegistry);
      }
      members = state.members;
    }
    updateReadiness();
    if (alive && views.update(state)) {
      formation.rules.onView(views.current());
      protocol.onView(views.current());
      if (cluster.isRunning()) {
        work.assign();
      }
    }
  }

  private void replicateRegistry(int member) {
    if (world.network.link(this, world.node(member)).has(Link.Fault.BLACK_HOLE)) {
      world.network.send(this, world.node(member), Registry.UPDATE, true);
    }
  }

  /** Shuts down after Pekko Cluster has. That takes up to 2 s, and waits for a blocked log. */
  void onDowned() {
    world.invariants.onEnded(this, "was downed");
    publish(GossipState.EMPTY);
    exitAfterDowning();
  }

  private void exitAfterDowning() {
    scheduler.after(
        world.random.nextLong(500, 2_000),
        () -> {
          if (machine.logBlocked) {
            exitAfterDowning();
          } else {
            exit("exits");
          }
        });
  }

  /** Shuts down gracefully. The supervisor kills the process if that takes 40 s. */
  void drain() {
    world.after(KILL_AFTER_DRAIN_MILLIS, () -> exit("is killed after its grace period"));
    scheduler.execute(
        () -> {
          if (cluster.status() == Status.UNKNOWN) {
            exit("exits");
          } else {
            whenVoteIsSpare(() -> work.drain(DRAIN_TIMEOUT));
          }
        });
  }

  /** Runs the next step of a drain, or exits without leaving if the mesh needs this vote. */
  void whenVoteIsSpare(Runnable next) {
    protocol
        .lease()
        .whenVoteIsSpare(
            DRAIN_TIMEOUT.toMillis() * 3 / 4,
            spare -> scheduler.after(0, spare ? next : () -> exit("exits without leaving")));
  }

  /** Reports the departure to the arbiter, if there is one, and exits without awaiting a reply. */
  void onLeft() {
    if (protocol instanceof ArbiterProtocol withArbiter) {
      withArbiter.protocol.retire(() -> {});
    }
    exit("has left");
  }

  void exit(String event) {
    if (alive) {
      formation.rules.save();
      alive = false;
      work.running.clear();
      world.trace(this, event);
      world.onExit(this);
    }
  }

  @Override
  public NodeId self() {
    return id;
  }

  @Override
  public Timers timers() {
    return scheduler;
  }

  @Override
  public long wallMillis() {
    return WALL_ORIGIN_MILLIS + world.nowMillis() + machine.wallOffsetMillis;
  }

  @Override
  public MembershipView view() {
    return views.current();
  }

  @Override
  public Set<String> seenBy() {
    Set<String> addresses = new LinkedHashSet<>();
    Bits.forEach(cluster.gossiper.seen(), i -> addresses.add(world.node(i).machine.address));
    return addresses;
  }

  @Override
  public void send(NodeId to, Object message, boolean large) {
    Node target = world.node(to);
    Node listener = target.machine.process;
    if (to.equals(id)) {
      scheduler.after(0, () -> protocol.onMessage(id, message));
    } else if (alive && (listener == null || !cluster.hasRemoved(listener))) {
      world.network.send(this, target, message, large);
    }
  }

  @Override
  public void probePort(NodeId member, Consumer<Boolean> onRefused) {
    world.network.probePort(this, world.node(member), onRefused);
  }

  @Override
  public void exchange(ArbiterRequest request, Consumer<Optional<ArbiterReply>> onReply) {
    world.database.exchange(this, request, onReply);
  }

  @Override
  public boolean isStarting(NodeId member) {
    Node node = world.node(member);
    node.updateReadiness();
    return !node.ready;
  }

  private void updateReadiness() {
    ready =
        ready
            || (alive
                && cluster.status() == Status.UP
                && !machine.isStarved()
                && !machine.neverReady
                && protocol.mayStartCall());
  }

  @Override
  public void down(NodeId member) {
    scheduler.after(0, () -> cluster.down(world.node(member)));
  }

  @Override
  public void terminate(NodeId member) {
    scheduler.after(0, () -> cluster.terminate(world.node(member)));
  }

  @Override
  public void stopWork(Duration within) {
    work.stop(within);
  }

  @Override
  public void resumeWork() {
    work.resume();
  }

  @Override
  public boolean isWorkRunning() {
    return !work.running.isEmpty();
  }

  @Override
  public void halt() {
    if (alive) {
      world.invariants.onEnded(this, "halted");
      exit("exits");
    }
  }

  @Override
  public void trace(String event) {
    world.trace(this, event);
  }

  /** Returns the machine's number and the index, such as {@code n3#7}. */
  @Override
  public String toString() {
    return "n" + machine.number + "#" + index;
  }
}
