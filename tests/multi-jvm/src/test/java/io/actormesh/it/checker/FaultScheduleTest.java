package io.actormesh.it.checker;

import io.actormesh.it.StatelessWorkload;
import io.actormesh.it.workloads.Account;
import io.actormesh.it.workloads.CartWorkload;
import io.actormesh.it.workloads.DeliveryLog;
import io.actormesh.it.workloads.EventServices;
import io.actormesh.it.workloads.EventWorkload;
import io.actormesh.it.workloads.GroupCommitWorkload;
import io.actormesh.it.workloads.QueueWorkload;
import io.actormesh.it.workloads.ReplayWorkload;
import io.actormesh.it.workloads.SingletonWorkload;
import io.actormesh.it.workloads.TransferWorkload;
import io.actormesh.it.workloads.WorkflowWorkload;
import io.actormesh.test.EarlierRelease;
import io.actormesh.test.RunsAlone;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.Tier;
import io.actormesh.test.UsesRelease;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs all durable workloads on one mesh of JVMs with PostgreSQL. The mesh starts with the previous
 * release, is updated, suffers each {@link Fault}, and is rolled back. Every verdict is a test.
 *
 * <p>These system properties vary the run:
 *
 * <ul>
 *   <li>{@code checker.seed} selects the order of the faults, their victims and the requests.
 *   <li>{@code checker.rounds} repeats the faults between the update and the rollback.
 *   <li>{@code checker.faults} lists all faults instead, as in {@code CRASH,RESTORE}.
 *   <li>{@code checker.timeout} is the timeout of each wait, in seconds.
 * </ul>
 */
@Tag("extended")
@StartsJvms
@RunsAlone
// Every wait has its own timeout. This limit only has to allow for many rounds.
@Timeout(value = 2, unit = TimeUnit.HOURS)
class FaultScheduleTest {

  private static final List<Class<? extends Workload>> WORKLOADS =
      List.of(
          EventWorkload.class,
          TransferWorkload.class,
          GroupCommitWorkload.class,
          CartWorkload.class,
          ReplayWorkload.class,
          WorkflowWorkload.class,
          QueueWorkload.class,
          SingletonWorkload.class,
          StatelessWorkload.class);

  /** The other classes that a node loads, which are also compiled against the previous release. */
  private static final List<Class<?>> NODE_CLASSES =
      List.of(
          CheckerNode.class,
          Application.class,
          SharedFiles.class,
          Workload.class,
          EventServices.class,
          Account.class,
          DeliveryLog.class);

  /**
   * The age of a commit whose connection the node has abandoned. The node reports the failure after
   * 5 seconds, but would still learn of a commit until its socket timeout of 10 seconds.
   */
  private static final Duration ABANDONED_COMMIT = Duration.ofSeconds(12);

  @TestFactory
  @UsesRelease
  List<DynamicTest> everyGuaranteeHolds(EarlierRelease release, @TempDir Path directory)
      throws Exception {
    return check(schedule(0, 1, ABANDONED_COMMIT), release, directory);
  }

  /** A commit stays held while nodes are killed and replaced. */
  @Tag("soak")
  @TestFactory
  @UsesRelease
  List<DynamicTest> everyGuaranteeHoldsInShuffledRounds(
      EarlierRelease release, @TempDir Path directory) throws Exception {
    return check(schedule(1, 3, Duration.ofMinutes(1)), release, directory);
  }

  private static Schedule schedule(long defaultSeed, int defaultRounds, Duration commitAge) {
    long seed = Long.getLong("checker.seed", defaultSeed);
    int rounds = Integer.getInteger("checker.rounds", defaultRounds);
    List<Fault> round = Tier.isFull() ? Schedule.FULL_ROUND : Schedule.SHORT_ROUND;
    List<Fault> faults =
        Optional.ofNullable(System.getProperty("checker.faults"))
            .map(names -> Stream.of(names.split(",", -1)).map(Fault::valueOf).toList())
            .orElse(Schedule.faults(round, rounds, seed));
    return new Schedule(seed, faults, Tier.isFull() ? 2 : 1, commitAge);
  }

  private static List<DynamicTest> check(Schedule schedule, EarlierRelease release, Path directory)
      throws Exception {
    String[] previousRelease =
        release.jvmOptionsFor(
            Stream.concat(NODE_CLASSES.stream(), WORKLOADS.stream()).toArray(Class<?>[]::new));
    try (Checker checker = new Checker(schedule, WORKLOADS, previousRelease, directory)) {
      return checker.check().tests(schedule);
    }
  }
}
