package io.actormesh.membership.simulation;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A sequence of faults, and the harm that they may do. Machines are numbered from 1. Only the steps
 * that wait take time. By default, no process may be downed, halt or restart its work, except by a
 * step that kills or drains it.
 */
final class Schedule {

  private record Step(String text, Consumer<World> action) {}

  private static final long MAX_WAIT_MILLIS = 120_000;

  final long seed;
  final int size;
  final Tolerance tolerance = new Tolerance();
  private final String name;
  private final List<Integer> founders = new ArrayList<>();
  private final BitSet updated = new BitSet();
  private final List<Step> steps = new ArrayList<>();
  private boolean slowCalls;

  Schedule(String name, long seed, int size) {
    this.name = name;
    this.seed = seed;
    this.size = size;
    IntStream.rangeClosed(1, size).forEach(founders::add);
  }

  /** Returns the numbers of all machines except the given ones. */
  int[] allBut(int... excluded) {
    BitSet set = Bits.of(excluded);
    return IntStream.rangeClosed(1, size).filter(number -> !set.get(number)).toArray();
  }

  /** Makes a machine the oldest member, which runs the singleton. The default is machine 1. */
  Schedule oldest(int number) {
    founders.remove(Integer.valueOf(number));
    founders.add(0, number);
    return this;
  }

  /** Leaves a machine out of the initial mesh, until {@link #start} or the end of the faults. */
  Schedule absent(int number) {
    founders.remove(Integer.valueOf(number));
    return this;
  }

  /** Runs the second protocol on the given machines from the beginning. */
  Schedule updated(int... numbers) {
    updated.or(Bits.of(numbers));
    return this;
  }

  /** Makes calls take 6 s, so that stopping uses all of its time. */
  Schedule slowCalls() {
    slowCalls = true;
    return this;
  }

  Schedule mayEnd(int... numbers) {
    tolerance.mayEnd.or(Bits.of(numbers));
    return this;
  }

  Schedule oneMayEnd(int... numbers) {
    tolerance.maxHarmed = 1;
    return mayEnd(numbers);
  }

  Schedule mayRestartWork(int... numbers) {
    tolerance.mayRestartWork.or(Bits.of(numbers));
    return this;
  }

  Schedule waitMillis(long millis) {
    return step("wait " + millis + " ms", world -> world.advance(millis));
  }

  Schedule waitSeconds(long seconds) {
    return waitMillis(seconds * 1_000);
  }

  /** Waits for up to 2 minutes until all running machines are up and all work is served. */
  Schedule awaitWhole() {
    return step(
        "await a whole mesh",
        world -> world.advanceUntil(() -> world.invariants.defect() == null, MAX_WAIT_MILLIS));
  }

  /** Adds a fault to the links from each machine of one group to each machine of another. */
  Schedule oneWay(Link.Fault fault, int[] from, int[] to) {
    return step(
        fault + " " + Bits.of(from) + " -> " + Bits.of(to),
        world -> addFault(world, fault, from, to));
  }

  /** Adds a fault to both directions between two groups. */
  Schedule between(Link.Fault fault, int[] a, int[] b) {
    return step(
        fault + " " + Bits.of(a) + " <-> " + Bits.of(b),
        world -> {
          addFault(world, fault, a, b);
          addFault(world, fault, b, a);
        });
  }

  private static void addFault(World world, Link.Fault fault, int[] senders, int[] receivers) {
    for (int from : senders) {
      for (int to : receivers) {
        if (from != to) {
          world.network.link(from, to).add(fault);
        }
      }
    }
  }

  /** Adds a fault to all links between the given machines and the rest. */
  Schedule around(Link.Fault fault, int... numbers) {
    return between(fault, numbers, allBut(numbers));
  }

  Schedule isolate(int... numbers) {
    return around(Link.Fault.CUT, numbers);
  }

  Schedule cut(int number, int... peers) {
    return between(Link.Fault.CUT, new int[] {number}, peers);
  }

  /** Ends the faults of all links. */
  Schedule heal() {
    return step("heal", world -> world.network.heal());
  }

  /** Lets all machines except the given ones reach the arbiter. */
  Schedule withoutDatabase(int... numbers) {
    return step(
        "database unreachable for " + Bits.of(numbers),
        world -> {
          world.database.cutOff.clear();
          world.database.cutOff.or(Bits.of(numbers));
        });
  }

  /** Lets a claim succeed even against several members that keep running. */
  Schedule allowAnyClaim() {
    return step("allow any claim", world -> world.database.excludesLimit = false);
  }

  Schedule slowDatabase(long maxDelayMillis) {
    return step(
        "database delay " + maxDelayMillis + " ms",
        world -> world.database.maxDelayMillis = maxDelayMillis);
  }

  /** Makes the next promotion lose all commits from now on. */
  Schedule stopReplication() {
    return step("stop the replication", world -> world.database.stopReplication());
  }

  Schedule restoreDump() {
    return step("restore a dump", world -> world.database.restoreDump());
  }

  /** Gives the name and the disk of one machine to another, as when a pod gets a new address. */
  Schedule moveDisk(int from, int to) {
    return step(
        "move the disk of " + from + " to " + to,
        world -> {
          var disk = world.machine(to).disk;
          world.machine(to).disk = world.machine(from).disk;
          world.machine(from).disk = disk;
        });
  }

  Schedule promote() {
    return step("promote the standby", world -> world.database.promote());
  }

  Schedule pause(int number, long millis) {
    return onProcess(
        "pause " + millis + " ms", number, node -> node.scheduler.pause(millis, false));
  }

  /** Pauses a process together with its monotonic clock. */
  Schedule suspend(int number, long millis) {
    return onProcess(
        "suspend " + millis + " ms", number, node -> node.scheduler.pause(millis, true));
  }

  Schedule stepWallClock(int number, long millis) {
    return onMachines(
        "step wall clock " + millis + " ms", m -> m.wallOffsetMillis += millis, number);
  }

  /** Delays the timers and incoming messages of machines. A backlog of zero ends that. */
  Schedule starve(long backlogMillis, int... numbers) {
    return step(
        "starve " + backlogMillis + " ms " + Bits.of(numbers),
        world -> {
          for (int number : numbers) {
            world.machine(number).starve(backlogMillis, world.nowMillis());
          }
        });
  }

  /** Blocks or unblocks a machine's log. While it is blocked, neither work nor process can stop. */
  Schedule blockLog(int number, boolean blocked) {
    return onMachines(blocked ? "block log" : "unblock log", m -> m.logBlocked = blocked, number);
  }

  /** Kills a process. The supervisor starts another after 1 to 5 s. */
  Schedule crash(int number) {
    return onProcess("crash", number, node -> node.exit("is killed"));
  }

  /** Kills a process, and starts no other until {@link #start} or the end of the faults. */
  Schedule kill(int number) {
    return onMachines("stop supervising", m -> m.supervised = false, number).crash(number);
  }

  /** Starts a process on a machine that has none. */
  Schedule start(int number) {
    return step(
        "start " + number,
        world -> {
          if (world.machine(number).process == null) {
            world.start(world.machine(number));
          }
        });
  }

  /** Kills the processes of two machines, which then have each other's name and disk. */
  Schedule swapDisks(int first, int second) {
    return crash(first)
        .crash(second)
        .step(
            "swap the disks of " + first + " and " + second,
            world -> {
              var disk = world.machine(first).disk;
              world.machine(first).disk = world.machine(second).disk;
              world.machine(second).disk = disk;
            });
  }

  /** Keeps the processes of machines from becoming ready, until the end of the faults. */
  Schedule neverReady(int... numbers) {
    return onMachines("never ready", machine -> machine.neverReady = true, numbers);
  }

  Schedule declareLost(int through, int... numbers) {
    return step(
        "declare " + Bits.of(numbers) + " lost",
        world ->
            requireNonNull(world.machine(through).process)
                .formation
                .rules
                .declareLost(
                    Arrays.stream(numbers)
                        .mapToObj(number -> world.machine(number).address)
                        .collect(Collectors.toSet())));
  }

  Schedule configureLost(int on, int number) {
    return step(
        "configure " + number + " as lost",
        world ->
            requireNonNull(world.machine(on).process)
                .formation
                .rules
                .configureLost(Set.of(world.machine(number).address)));
  }

  /** Requires that all running machines are up and all work is served within the time. */
  Schedule expectWhole(long seconds) {
    return step(
        "expect a whole mesh within " + seconds + " s",
        world -> {
          if (!world.advanceUntil(() -> world.invariants.defect() == null, seconds * 1_000)) {
            world.invariants.report(
                Outcome.Violation.NO_RECOVERY, String.valueOf(world.invariants.defect()));
          }
        });
  }

  /** Requires that the given machines serve their work within the time. */
  Schedule expectServing(long seconds, int... numbers) {
    return step(
        "expect " + Bits.of(numbers) + " to serve within " + seconds + " s",
        world -> {
          BooleanSupplier serve =
              () ->
                  Arrays.stream(numbers)
                      .mapToObj(number -> world.machine(number).process)
                      .allMatch(node -> node != null && node.work.isServing());
          if (!world.advanceUntil(serve, seconds * 1_000)) {
            world.invariants.report(
                Outcome.Violation.NO_RECOVERY, Bits.of(numbers) + " do not serve");
          }
        });
  }

  /** Starts a new process at the address of a live one, which is isolated from then on. */
  Schedule takeAddress(int number) {
    return step(
        "take the address of " + number,
        world -> {
          Node owner = world.machine(number).process;
          if (owner == null || isOutvoted(owner)) {
            world.start(world.machine(number));
          }
        });
  }

  /**
   * Returns whether a process needs others for a majority. No protocol can stop one that does not,
   * so whoever removes it must be sure that it has ended.
   */
  private static boolean isOutvoted(Node node) {
    GossipState state = node.cluster.state();
    return state.members.stream().filter(i -> state.status(i) == GossipState.Status.UP).count() > 2;
  }

  /** Begins a graceful shutdown, after which the supervisor starts another process. */
  Schedule drain(int number) {
    return onProcess("drain", number, Node::drain);
  }

  /** Begins a graceful shutdown, and starts no other process until {@link #start}. */
  Schedule stop(int number) {
    return onMachines("stop supervising", m -> m.supervised = false, number).drain(number);
  }

  /** Selects the first or second protocol for the next process of a machine. */
  Schedule install(int number, boolean second) {
    return onMachines(second ? "install second" : "install first", m -> m.updated = second, number);
  }

  /** Makes an operator mark the process of a machine as down, through another machine. */
  Schedule operatorDowns(int number, int through) {
    return step(
        "operator downs " + number + " through " + through,
        world -> {
          Node target = world.machine(number).process;
          Node node = world.machine(through).process;
          if (target != null && node != null && isOutvoted(target)) {
            node.down(target.self());
          }
        });
  }

  private Schedule onProcess(String text, int number, Consumer<Node> action) {
    return onMachines(
        text,
        machine -> {
          if (machine.process != null) {
            action.accept(machine.process);
          }
        },
        number);
  }

  private Schedule onMachines(String text, Consumer<Machine> action, int... numbers) {
    return step(
        text + " " + Bits.of(numbers),
        world -> Arrays.stream(numbers).mapToObj(world::machine).forEach(action));
  }

  private Schedule step(String text, Consumer<World> action) {
    steps.add(new Step(text, action));
    return this;
  }

  void setUp(World world) {
    world.hasSlowCalls = slowCalls;
    Bits.forEach(updated, number -> world.machine(number).updated = true);
    world.form(founders);
  }

  void runSteps(World world) {
    for (Step step : steps) {
      world.trace("schedule", step.text());
      step.action().accept(world);
    }
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%s, %d machines, members by age: %s, second protocol: %s, slow calls: %s, %s%n  %s",
        name,
        size,
        founders,
        updated,
        slowCalls,
        tolerance,
        steps.stream().map(Step::text).collect(Collectors.joining("; ")));
  }
}
