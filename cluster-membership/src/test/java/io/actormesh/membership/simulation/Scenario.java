package io.actormesh.membership.simulation;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * The named schedules. They need at least five machines. Machine 1 is the oldest member and the
 * leader, unless a scenario says otherwise.
 */
enum Scenario {
  IDLE,
  /** The largest minority is cut off, without the oldest member. */
  SPLIT,
  SPLIT_OLDEST,
  /** The same for 75 s, which outlasts every hold time. */
  SPLIT_LONG,
  /** The mesh splits into three minorities. */
  SPLIT_THREE_WAYS,
  /** A minority loses most members, and 4.8 s later the last one. Calls take 6 s. */
  STAGED_SPLIT,
  ONE_WAY_FROM_OLDEST,
  ONE_WAY_TO_OLDEST,
  /** The last machine loses two peers. */
  PARTIAL,
  PARTIAL_LEADER,
  PARTIAL_OLDEST,
  /** The last machine loses two peers for 8 s, and then crashes. */
  PARTIAL_THEN_CRASH,
  /**
   * The other members suspect each other for a while, and recover as the oldest is cut off. The
   * oldest member's resolver then downs all of them as indirectly connected.
   */
  STALE_SUSPICIONS,
  /** The last machine reaches only one peer. */
  BAD_NODE,
  /** A new machine reaches only one member. */
  BAD_JOINER,
  /** The links of a new machine break at about the time at which it joins. */
  JOINER_LOSES_LINKS,
  /** Two machines join, and a former majority is cut off at about the time at which they are up. */
  SPLIT_DURING_GROWTH,
  /** The second oldest member loses large packets, and the oldest then crashes. */
  BLACK_HOLE,
  /** The last machine is cut off for 4, 5 and 8 s. */
  OUTAGES,
  LOSSY,
  FLAP,
  FLAP_OLDEST,
  /** A firewall resets the connections of the oldest member for 12 s. */
  FIREWALL,
  SHORT_PAUSE,
  LONG_PAUSE,
  SUSPEND,
  CLOCK_JUMPS,
  KILL,
  KILL_AND_RESTART,
  KILL_TWO,
  KILL_ALL,
  DRAIN_ALL,
  /** Each machine in turn restarts with the second protocol, the oldest first. */
  ROLLING,
  ROLLING_YOUNGEST_FIRST,
  /** One machine is starved of CPU time. */
  QUOTA,
  QUOTA_ALL,
  /** A new machine has so little CPU time that it handles its messages up to 20 s late. */
  SLOW_START,
  /** The oldest member is cut off while all machines measure CPU contention. */
  ISOLATED,
  /** The oldest member is cut off while its log is blocked. */
  BLOCKED_LOG,
  /** A new process takes the address of the oldest member, which still runs. Calls take 6 s. */
  ADDRESS_TAKEOVER,
  /** An operator downs the oldest member a second after it was cut off. Calls take 6 s. */
  MANUAL_DOWN,
  /** The oldest and the youngest member lose each other for 75 s, which outlasts a restart. */
  BROKEN_LINK,
  /** The oldest member's messages to one peer are lost for 3 s. */
  BRIEF_ONE_WAY,
  /** The two oldest members crash up to 20 s apart, so the singleton can move twice. */
  KILL_TWO_OLDEST;

  Schedule schedule(long seed, int size) {
    Schedule s = new Schedule(name(), seed, size);
    SplittableRandom random = new SplittableRandom(seed);
    int last = size;
    int[] all = s.allBut();
    int[] oldMinority = range(1, (size - 1) / 2);
    int[] youngMinority = range(size / 2 + 2, size);
    return switch (this) {
      case IDLE -> s.waitSeconds(65);
      case SPLIT -> s.mayEnd(youngMinority).isolate(youngMinority).waitSeconds(30);
      case SPLIT_OLDEST -> s.mayEnd(oldMinority).isolate(oldMinority).waitSeconds(30);
      case SPLIT_LONG -> s.mayEnd(oldMinority).isolate(oldMinority).waitSeconds(75);
      case SPLIT_THREE_WAYS ->
          s.mayEnd(all).isolate(oldMinority).isolate(youngMinority).waitSeconds(30);
      case STAGED_SPLIT ->
          s.mayEnd(oldMinority)
              .slowCalls()
              .between(Link.Fault.CUT, oldMinority, range(oldMinority.length + 1, last - 1))
              .waitMillis(4_800)
              .isolate(oldMinority)
              .waitSeconds(16);
      case ONE_WAY_FROM_OLDEST -> oneWay(s, 1, 4);
      case ONE_WAY_TO_OLDEST -> oneWay(s, 4, 1);
      case PARTIAL -> s.mayEnd(last).cut(last, 3, 4).waitSeconds(30);
      case PARTIAL_LEADER -> s.mayEnd(1).cut(1, 4, 5).waitSeconds(30);
      case PARTIAL_OLDEST -> s.oldest(last).mayEnd(last).cut(last, 3, 4).waitSeconds(30);
      case PARTIAL_THEN_CRASH ->
          s.mayEnd(last).cut(last, 3, 4).waitSeconds(8).kill(last).heal().waitSeconds(30);
      case STALE_SUSPICIONS ->
          s.mayEnd(all)
              .between(Link.Fault.CUT, range(2, 3), range(4, last))
              .waitMillis(7_500)
              .heal()
              .isolate(1)
              .waitSeconds(60);
      case BAD_NODE -> s.mayEnd(last).cut(last, range(1, last - 2)).waitSeconds(35);
      case BAD_JOINER ->
          s.absent(last).mayEnd(last).cut(last, range(2, last - 1)).start(last).waitSeconds(60);
      case JOINER_LOSES_LINKS ->
          s.absent(last)
              .mayEnd(last)
              .start(last)
              .waitMillis(random.nextLong(500, 2_500))
              .cut(last, range(2, last - 1))
              .waitSeconds(60);
      case SPLIT_DURING_GROWTH ->
          s.absent(2)
              .absent(3)
              .oldest(last)
              .mayEnd(all)
              .start(2)
              .start(3)
              .waitMillis(random.nextLong(500, 2_500))
              .isolate(youngMinority)
              .waitSeconds(40);
      case BLACK_HOLE ->
          s.oldest(last)
              .oldest(1)
              .mayEnd(last)
              .around(Link.Fault.BLACK_HOLE, last)
              .waitSeconds(5)
              .crash(1)
              .waitSeconds(65);
      case OUTAGES -> outages(s.mayEnd(last), last, 13, 4, 5, 8);
      case LOSSY -> s.mayEnd(last).around(Link.Fault.LOSSY, last).waitSeconds(75);
      case FLAP -> flap(s, last);
      case FLAP_OLDEST -> flap(s, 1);
      case FIREWALL -> s.mayEnd(1).around(Link.Fault.REFUSING, 1).waitSeconds(12);
      case SHORT_PAUSE -> s.mayRestartWork(1).pause(1, 5_000).waitSeconds(15);
      case LONG_PAUSE -> s.mayEnd(1).pause(1, 30_000).waitSeconds(31);
      case SUSPEND -> s.mayEnd(1).suspend(1, 20_000).waitSeconds(21);
      case CLOCK_JUMPS -> clockJumps(s);
      case KILL -> s.kill(1).waitSeconds(25);
      case KILL_AND_RESTART -> s.crash(1).waitSeconds(5);
      case KILL_TWO -> s.kill(last - 1).waitSeconds(6).kill(last).waitSeconds(31);
      case KILL_ALL -> each(s, all, s::crash).waitSeconds(5);
      case DRAIN_ALL -> each(s.mayEnd(all), all, s::drain).waitSeconds(5);
      case ROLLING -> each(s, all, number -> update(s, number));
      case ROLLING_YOUNGEST_FIRST -> each(s, all, number -> update(s, size + 1 - number));
      case QUOTA -> s.mayEnd(last).starve(random.nextLong(2_000, 10_001), last).waitSeconds(75);
      case QUOTA_ALL -> s.starve(random.nextLong(2_000, 7_001), all).waitSeconds(60);
      case SLOW_START ->
          s.absent(last)
              .mayRestartWork(last)
              .starve(200, last)
              .start(last)
              .waitSeconds(5)
              .starve(20_000, last)
              .waitSeconds(20);
      case ISOLATED -> s.mayEnd(1).isolate(1).waitSeconds(40);
      case BLOCKED_LOG -> s.mayEnd(1).blockLog(1, true).isolate(1).waitSeconds(30);
      case ADDRESS_TAKEOVER -> s.mayEnd(1).slowCalls().takeAddress(1).waitSeconds(30);
      case MANUAL_DOWN ->
          s.mayEnd(1).slowCalls().isolate(1).waitSeconds(1).operatorDowns(1, 2).waitSeconds(30);
      case BROKEN_LINK -> s.oneMayEnd(1, last).cut(1, last).waitSeconds(75);
      case BRIEF_ONE_WAY ->
          s.oneWay(Link.Fault.CUT, new int[] {1}, new int[] {2})
              .waitSeconds(3)
              .heal()
              .waitSeconds(20);
      case KILL_TWO_OLDEST -> s.kill(1).waitMillis(random.nextLong(20_001)).kill(2).waitSeconds(31);
    };
  }

  private static Schedule oneWay(Schedule s, int from, int to) {
    return s.oneMayEnd(from, to)
        .oneWay(Link.Fault.CUT, new int[] {from}, new int[] {to})
        .waitSeconds(30);
  }

  private static Schedule flap(Schedule s, int number) {
    return outages(s.mayRestartWork(number), number, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2);
  }

  private static Schedule outages(Schedule s, int number, int gapSeconds, int... outageSeconds) {
    for (int seconds : outageSeconds) {
      s.isolate(number).waitSeconds(seconds).heal().waitSeconds(gapSeconds);
    }
    return s;
  }

  private static Schedule clockJumps(Schedule s) {
    for (long millis : new long[] {-7_200_000, 7_200_000}) {
      each(
          s, range(1, 5), n -> s.stepWallClock(n, millis).waitSeconds(2).stepWallClock(n, -millis));
    }
    return s;
  }

  private static void update(Schedule s, int number) {
    s.install(number, true).drain(number).waitSeconds(1).awaitWhole();
  }

  private static Schedule each(Schedule s, int[] numbers, IntConsumer addSteps) {
    Arrays.stream(numbers).forEach(addSteps);
    return s;
  }

  private static int[] range(int first, int last) {
    return IntStream.rangeClosed(first, last).toArray();
  }
}
