package io.actormesh.it.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.actormesh.it.checker.History.Write;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.Tier;
import io.actormesh.test.database.PostgresServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that no event is missed, reordered or applied twice, while faults are injected into three
 * JVMs and their PostgreSQL server.
 *
 * <p>By default, each fault is injected once, in the order of {@link Fault}, and the rolling update
 * also serves as the rolling restart. The system property {@code checker.seed} shuffles all faults,
 * and {@code checker.rounds} repeats them. {@code checker.faults} selects faults by name, as in
 * {@code KILL,DATABASE_RESTART}.
 */
@Tag("extended")
@StartsJvms
class EventFaultsTest {

  private static final long SEED = Long.getLong("checker.seed", 0);
  private static final int ROUNDS = Integer.getInteger("checker.rounds", 1);

  /** The faults that the gate omits, because they restart every node. */
  private static final Set<Fault> SLOW_FAULTS =
      Set.of(Fault.ROLLING_UPDATE, Fault.DUMP_AND_RESTORE);

  private static final List<Fault> FAULTS =
      Optional.ofNullable(System.getProperty("checker.faults"))
          .map(names -> Stream.of(names.split(",", -1)).map(Fault::valueOf).toList())
          .orElse(
              Stream.of(Fault.values())
                  .filter(fault -> SEED != 0 || fault != Fault.ROLLING_RESTART)
                  .filter(fault -> Tier.isFull() || !SLOW_FAULTS.contains(fault))
                  .toList());

  @Test
  // Every wait has its own timeout. This limit only has to allow for many rounds.
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void noEventIsMissedReorderedOrAppliedTwice(@TempDir Path directory) throws Exception {
    injectFaults(directory, HeldCommit.ABANDONED);
  }

  /** The commit stays held while nodes are killed and replaced. */
  @Tag("soak")
  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void commitThatIsHeldForAMinuteIsNotMissed(@TempDir Path directory) throws Exception {
    injectFaults(directory, Duration.ofMinutes(1));
  }

  private static void injectFaults(Path directory, Duration commitAge) throws Exception {
    DeliveryLog log = new DeliveryLog(directory);
    try (Deployment deployment = new Deployment(PostgresServer.start(), log)) {
      Run run = Run.of(deployment, log, SEED);
      try (Checker checker = new Checker(run)) {
        check(checker, run, commitAge);
      } catch (Exception | AssertionError failure) {
        System.out.println(deployment.logs());
        System.out.println("Checker, consumers: " + run.client().consumers("GET", "").body());
        throw new AssertionError(
            "The checker failed with seed " + SEED + ". Failed requests: " + run.client().errors(),
            failure);
      }
    }
  }

  private static void check(Checker checker, Run run, Duration commitAge) throws Exception {
    List<Write> writes = checker.inject(faults(), commitAge);
    // If the backlog never empties, the verdicts show which events are missing.
    Throwable backlog = catchThrowable(run::awaitEmptyBacklog);
    History history = checker.history(writes);
    List<Violation> violations = Verifier.verify(history);
    Verdicts.of(history, violations).print("Checker, verdicts with seed " + SEED);
    System.out.println("Checker, failed requests: " + run.client().errors());

    assertThat(violations).isEmpty();
    assertThat(backlog).doesNotThrowAnyException();
    assertThat(writes).flatMap(Write::faults).containsAll(FAULTS);
  }

  private static List<Fault> faults() {
    Random random = new Random(SEED);
    List<Fault> faults = new ArrayList<>();
    for (int i = 0; i < ROUNDS; i++) {
      List<Fault> round = new ArrayList<>(FAULTS);
      if (SEED != 0) {
        Collections.shuffle(round, random);
      }
      faults.addAll(round);
    }
    return faults;
  }
}
