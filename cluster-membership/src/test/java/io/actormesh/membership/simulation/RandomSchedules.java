package io.actormesh.membership.simulation;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;

/** The generators of random schedules, for three or more machines. */
final class RandomSchedules {

  private static final List<Link.Fault> LINK_FAULTS = List.of(Link.Fault.values());

  private final SplittableRandom random;
  private final Schedule schedule;

  private RandomSchedules(String name, long seed, int size) {
    this.random = new SplittableRandom(seed);
    this.schedule = new Schedule(name, seed, size);
    schedule.oldest(anyMachine());
    if (random.nextInt(3) == 0) {
      schedule.slowCalls();
    }
  }

  /**
   * Returns faults of one machine, beside a fully connected majority. No other machine may be
   * harmed, except that either end of a single broken link may be.
   */
  static Schedule oneFaultyNode(long seed, int size) {
    RandomSchedules generator = new RandomSchedules("one faulty node", seed, size);
    if (generator.random.nextInt(8) == 0) {
      generator.addSingleLinkFault();
    } else {
      generator.addFaultsOfOneMachine();
    }
    return generator.schedule;
  }

  /** Returns any combination of faults. Only safety and recovery are required. */
  static Schedule anything(long seed, int size) {
    return new RandomSchedules("anything", seed, size).addAnything();
  }

  /**
   * Returns a rolling update to the second protocol, with a clean partition at a random point. Only
   * safety and recovery are required.
   */
  static Schedule updateWithPartition(long seed, int size) {
    RandomSchedules generator = new RandomSchedules("update with partition", seed, size);
    Schedule s = generator.schedule.mayEnd(generator.schedule.allBut());
    int partitionAt = generator.anyMachine();
    for (int number = 1; number <= size; number++) {
      s.install(number, true).drain(number);
      if (number == partitionAt) {
        s.waitMillis(generator.random.nextLong(10_000));
        s.isolate(generator.someOf(s.allBut(), 1));
        s.waitMillis(generator.random.nextLong(40_000)).heal();
      }
      s.waitSeconds(1).awaitWhole();
    }
    return s;
  }

  /**
   * Returns crashes of any number of machines, with restarts at the same or at other addresses. No
   * process may end unless it is killed, or unless the schedule also has partitions.
   */
  static Schedule restarts(long seed, int size, boolean partitions) {
    RandomSchedules generator = new RandomSchedules("restarts", seed, size);
    Schedule s = generator.schedule;
    int[] all = s.allBut();
    s.mayRestartWork(all).mayEnd(partitions ? all : new int[0]);
    for (int steps = generator.random.nextInt(3, 12); steps > 0; steps--) {
      int number = generator.anyMachine();
      switch (generator.random.nextInt(partitions ? 9 : 5)) {
        case 0 -> Arrays.stream(generator.someOf(all, 1)).forEach(s::kill);
        case 1 -> Arrays.stream(generator.someOf(all, 1)).forEach(s::start);
        case 2 -> s.swapDisks(number, generator.oneOf(s.allBut(number)));
        case 3 -> s.crash(number);
        case 4 -> s.neverReady(number).drain(number);
        case 5 -> s.cut(number, generator.oneOf(s.allBut(number)));
        default -> s.heal().isolate(generator.someOf(all, 1));
      }
      s.waitMillis(generator.random.nextInt(4) == 0 ? 45_000 : generator.duration());
    }
    return s;
  }

  /** Returns faults of the arbiter alone, which may harm no machine. */
  static Schedule databaseFaults(long seed, int size) {
    RandomSchedules generator = new RandomSchedules("database faults", seed, size);
    for (int faults = 0; faults < 6; faults++) {
      generator.addDatabaseFault();
      generator.schedule.waitMillis(generator.duration());
    }
    return generator.schedule;
  }

  /**
   * Returns faults of the machines, the links and the arbiter. Only safety and recovery are
   * required.
   *
   * @param switches whether the machines also change to the second protocol, one after another
   */
  static Schedule withDatabase(long seed, int size, boolean switches) {
    RandomSchedules generator = new RandomSchedules("with database", seed, size);
    Schedule s = generator.schedule;
    int[] all = s.allBut();
    s.mayEnd(all);
    for (int step = 1; step <= Math.max(size, 4); step++) {
      if (switches && step <= size) {
        s.install(step, true).drain(step).waitMillis(generator.random.nextLong(10_000));
      }
      generator.addDatabaseFault();
      int number = generator.anyMachine();
      switch (generator.random.nextInt(switches ? 3 : 7)) {
        case 0, 1 -> s.isolate(generator.someOf(all, 1));
        case 2 -> s.crash(number);
        case 3 -> generator.addLinkFault(generator.someOf(all, 1), generator.someOf(all, 1));
        case 4 -> Arrays.stream(generator.someOf(all, 1)).forEach(s::crash);
        default -> generator.addProcessFault(number);
      }
      generator.waitAndMaybeHeal();
      if (switches) {
        s.waitMillis(generator.duration()).heal().withoutDatabase().slowDatabase(2).awaitWhole();
      }
    }
    return s;
  }

  /** Returns faults of the network and the database, during which nodes stop and start. */
  static Schedule withStrangers(long seed, int size) {
    RandomSchedules generator = new RandomSchedules("with strangers", seed, size);
    int[] all = generator.schedule.allBut();
    Schedule s = generator.schedule.mayEnd(all).allowAnyClaim();
    for (int step = 0; step < 3; step++) {
      int stranger = generator.anyMachine();
      s.stop(stranger).waitMillis(generator.duration()).isolate(stranger);
      s.withoutDatabase(s.allBut(stranger)).waitMillis(generator.random.nextLong(3_000));
      s.start(stranger).waitMillis(generator.duration());
      generator.addDatabaseFault();
      s.waitMillis(generator.duration());
      generator.waitAndMaybeHeal();
    }
    return s;
  }

  /**
   * Returns a mesh that ends in a random way after random faults. Its machines then stay silent,
   * and two new ones must serve within 150 s. Until then, the former members may keep running.
   */
  static Schedule withReplacement(long seed, int size) {
    RandomSchedules generator = new RandomSchedules("with replacement", seed, size + 2);
    int[] former = generator.schedule.allBut(size + 1, size + 2);
    Schedule s =
        generator.schedule.absent(size + 1).absent(size + 2).mayEnd(former).allowAnyClaim();
    for (int step = 0; step < 3; step++) {
      generator.addDatabaseFault();
      int number = generator.oneOf(former);
      switch (generator.random.nextInt(5)) {
        case 0 -> s.drain(number);
        case 1 -> s.crash(number);
        case 2 -> s.stop(number);
        case 3 -> s.isolate(number);
        default -> s.pause(number, generator.duration());
      }
      generator.waitAndMaybeHeal();
    }
    s.withoutDatabase(former).slowDatabase(2).isolate(former).waitSeconds(1);
    s.start(size + 1).start(size + 2).waitMillis(generator.random.nextLong(2_000));
    if (generator.random.nextBoolean()) {
      Arrays.stream(generator.someOf(former, 1)).forEach(s::kill);
    }
    return s.expectServing(148, size + 1, size + 2).waitSeconds(60);
  }

  private void addDatabaseFault() {
    switch (random.nextInt(6)) {
      case 0 -> schedule.withoutDatabase(schedule.allBut());
      case 1, 2 -> schedule.withoutDatabase(someOf(schedule.allBut(), 1));
      case 3 -> schedule.slowDatabase(random.nextLong(100, 6_000));
      case 4 -> schedule.promote();
      default -> schedule.withoutDatabase().slowDatabase(2);
    }
  }

  private void addSingleLinkFault() {
    int number = anyMachine();
    int peer = oneOf(schedule.allBut(number));
    schedule.oneMayEnd(number, peer);
    addLinkFault(new int[] {number}, new int[] {peer});
    schedule.waitMillis(duration());
  }

  private void addFaultsOfOneMachine() {
    int number = anyMachine();
    schedule.mayEnd(number);
    if (random.nextInt(5) == 0) {
      schedule.absent(number);
      if (random.nextBoolean()) {
        addLinkFault(new int[] {number}, someOf(schedule.allBut(number), 2));
      }
      schedule.start(number).waitMillis(random.nextLong(3_000));
    }
    for (int faults = random.nextInt(1, 5); faults > 0; faults--) {
      if (random.nextBoolean()) {
        // With fewer than two broken links, the peer would be as much at fault as this machine.
        addLinkFault(new int[] {number}, someOf(schedule.allBut(number), 2));
      } else {
        addProcessFault(number);
      }
      waitAndMaybeHeal();
    }
  }

  private Schedule addAnything() {
    int[] all = schedule.allBut();
    schedule.mayEnd(all);
    if (random.nextInt(4) == 0) {
      schedule.absent(anyMachine());
    }
    for (int faults = random.nextInt(2, 8); faults > 0; faults--) {
      int number = anyMachine();
      switch (random.nextInt(10)) {
        case 0, 1 -> schedule.isolate(someOf(all, 1));
        case 2, 3 -> addLinkFault(someOf(all, 1), someOf(all, 1));
        case 4 -> addLinkFault(new int[] {number}, someOf(all, 1));
        case 5 -> schedule.starve(backlog(), random.nextBoolean() ? all : someOf(all, 1));
        case 6 -> schedule.start(number);
        default -> addProcessFault(number);
      }
      waitAndMaybeHeal();
    }
    return schedule;
  }

  private void addLinkFault(int[] a, int[] b) {
    Link.Fault fault =
        random.nextBoolean() ? Link.Fault.CUT : LINK_FAULTS.get(random.nextInt(LINK_FAULTS.size()));
    switch (random.nextInt(4)) {
      case 0 -> schedule.oneWay(fault, a, b);
      case 1 -> schedule.oneWay(fault, b, a);
      default -> schedule.between(fault, a, b);
    }
  }

  private void addProcessFault(int number) {
    switch (random.nextInt(11)) {
      case 0 -> schedule.pause(number, duration());
      case 1 -> schedule.suspend(number, duration());
      case 2 -> schedule.stepWallClock(number, random.nextLong(-7_200_000, 7_200_000));
      case 3 -> schedule.starve(backlog(), number);
      case 4 -> schedule.crash(number);
      case 5 -> schedule.kill(number);
      case 6 -> schedule.drain(number);
      case 7 -> schedule.takeAddress(number);
      case 8 -> schedule.blockLog(number, true).isolate(number);
      case 9 ->
          schedule
              .isolate(number)
              .waitMillis(random.nextLong(8_000))
              .operatorDowns(number, oneOf(schedule.allBut(number)));
      default -> schedule.isolate(number);
    }
  }

  private void waitAndMaybeHeal() {
    schedule.waitMillis(duration());
    if (random.nextInt(3) == 0) {
      schedule.heal().waitMillis(random.nextLong(8_000));
    }
  }

  /** Returns a time of up to 35 s, which is most often near the protocols' timeouts. */
  private long duration() {
    return random.nextLong(100, random.nextInt(3) == 0 ? 35_000 : 12_000);
  }

  private long backlog() {
    return random.nextLong(2_000, 10_001);
  }

  private int anyMachine() {
    return random.nextInt(schedule.size) + 1;
  }

  private int oneOf(int[] numbers) {
    return numbers[random.nextInt(numbers.length)];
  }

  /** Returns a random subset with at least the given number of elements. */
  private int[] someOf(int[] numbers, int min) {
    BitSet chosen = new BitSet();
    int count = random.nextInt(min, numbers.length + 1);
    while (chosen.cardinality() < count) {
      chosen.set(oneOf(numbers));
    }
    return chosen.stream().toArray();
  }
}
