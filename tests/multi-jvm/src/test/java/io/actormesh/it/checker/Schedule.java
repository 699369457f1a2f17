package io.actormesh.it.checker;

import static io.actormesh.it.checker.Fault.CRASH;
import static io.actormesh.it.checker.Fault.DATABASE_CRASH;
import static io.actormesh.it.checker.Fault.DATABASE_RESTART;
import static io.actormesh.it.checker.Fault.DRAIN;
import static io.actormesh.it.checker.Fault.FAILOVER;
import static io.actormesh.it.checker.Fault.HELD_COMMIT;
import static io.actormesh.it.checker.Fault.JOIN_AND_CRASH;
import static io.actormesh.it.checker.Fault.PAUSE;
import static io.actormesh.it.checker.Fault.POISON_EVENTS;
import static io.actormesh.it.checker.Fault.RESTORE;
import static io.actormesh.it.checker.Fault.ROLLBACK;
import static io.actormesh.it.checker.Fault.UPDATE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * The input of a run.
 *
 * @param seed the seed of the victims and of the clients' requests
 * @param initialNodes the size of the first mesh, and of the mesh after the rollback
 * @param commitAge the minimum duration of a {@link Fault#HELD_COMMIT}
 */
public record Schedule(long seed, List<Fault> faults, int initialNodes, Duration commitAge) {

  /** The faults of the gate, for which the run starts five JVMs. */
  static final List<Fault> SHORT_ROUND =
      List.of(HELD_COMMIT, POISON_EVENTS, JOIN_AND_CRASH, DATABASE_CRASH, PAUSE);

  /** All faults. Those after the restore hit a mesh that has a majority lease and no arbiter. */
  static final List<Fault> FULL_ROUND =
      List.of(
          HELD_COMMIT,
          POISON_EVENTS,
          JOIN_AND_CRASH,
          DATABASE_CRASH,
          FAILOVER,
          RESTORE,
          DRAIN,
          PAUSE,
          DATABASE_RESTART,
          CRASH);

  /** Returns the update, the rounds and the rollback. Every seed except 0 shuffles each round. */
  static List<Fault> faults(List<Fault> round, int rounds, long seed) {
    Random random = new Random(seed);
    List<Fault> faults = new ArrayList<>(List.of(UPDATE));
    for (int i = 0; i < rounds; i++) {
      List<Fault> next = new ArrayList<>(round);
      if (seed != 0) {
        Collections.shuffle(next, random);
      }
      // A failover uses up the standby, and only a restore provides a new one.
      if (next.indexOf(RESTORE) < next.indexOf(FAILOVER)) {
        Collections.swap(next, next.indexOf(RESTORE), next.indexOf(FAILOVER));
      }
      faults.addAll(next);
    }
    faults.add(ROLLBACK);
    return faults;
  }
}
