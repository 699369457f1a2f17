package io.actormesh.membership.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.InstalledServers;
import io.actormesh.test.ModuleFiles;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exhaustive checks of the Promela models in {@code src/test/spin} with the Spin model checker. */
@Tag("release")
@Needs("spin")
class LeaseModelTest {

  private static final String COUNTEREXAMPLE = "pan:1: assertion violated";

  @BeforeAll
  static void requirePrograms() {
    for (String program : List.of("spin", "gcc")) {
      Optional<Path> executable = InstalledServers.findExecutable(program, program);
      Prerequisites.require(executable.isPresent(), program);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"lease", "membership", "probation", "recovery", "arbiter"})
  void workNeverRunsOnTwoNodes(String model, @TempDir Path folder) throws Exception {
    // The verifier also reports no errors if it reaches its limit of memory or depth.
    assertThat(verify(folder, model, "-O1"))
        .contains("errors: 0")
        .doesNotContain("Search not completed", "max search depth too small");
  }

  @ParameterizedTest
  @ValueSource(strings = {"lease", "membership", "probation", "recovery", "arbiter"})
  void takeoverIsReachable(String model, @TempDir Path folder) throws Exception {
    assertThat(verify(folder, model, "-O0", "-DFIND_TAKEOVER")).contains(COUNTEREXAMPLE);
  }

  @ParameterizedTest
  @CsvSource({
    "lease, HOLD_FROM_ECHO",
    "lease, NO_HALT",
    "lease, CONFIRM_REVOKED",
    "lease, NO_EXPIRY",
    "lease, NO_MAJORITY",
    "lease, NO_REVOCATION_ON_DOWN",
    "lease, NO_GATE",
    "membership, NO_CONVERGENCE",
    "membership, IGNORE_PENDING",
    "membership, COUNT_PENDING",
    "membership, NO_COUNTS_FLAG",
    "membership, NO_FREEZE",
    "membership, NO_WAIT_FOR_ALL",
    "membership, NO_FORMER_VOTERS",
    "membership, NO_LEFT_FLAG",
    "membership, NO_WAIT_FOR_DOWN",
    "membership, JOINER_TALLIES",
    "membership, JOINER_TRUSTS_ALL",
    "membership, NO_WAIT_FOR_PEERS",
    "probation, NO_ANCHOR",
    "probation, NO_ECHOES",
    "probation, NO_WAIT_FOR_STOP",
    "probation, ASSUME_STARTING",
    "probation, LEAVER_IGNORES",
    "probation, LATE_VOTES",
    "recovery, JOIN_WITHOUT_LEASE",
    "recovery, OWN_LIST_ONLY",
    "recovery, COUNT_EMPTY_DISK",
    "recovery, COUNT_NEW_MEMBER",
    "recovery, NO_RECOVERY_PLEDGE",
    "recovery, NO_FORMATION_PLEDGE",
    "recovery, JOIN_DOWNS",
    "recovery, JOIN_ENDS_PLEDGES",
    "recovery, PROBE_BEFORE_WAIT",
    "recovery, STALE_PROBE",
    "recovery, NO_VOTES",
    "arbiter, MAJORITY_OR_ARBITER",
    "arbiter, NO_REFUSAL",
    "arbiter, NO_ARBITER_EXPIRY",
    "arbiter, HOLD_FROM_REPLY",
    "arbiter, IGNORE_OWN_ROW",
    "arbiter, REVOKED_ACT",
    "arbiter, DISMISS_ON_DOWN",
    "arbiter, NO_JOINT_QUORUM",
    "arbiter, LONE_LEASE",
    "arbiter, LONE_FULL_BOUND",
    "arbiter, CLAIM_BEFORE_BOUND",
    "arbiter, JOIN_ON_COPY",
    "arbiter, ASYNC_PROMOTION",
    "arbiter, CLAIM_AFTER_ONE_STOP",
    "arbiter, CLAIM_LIVE_MESH"
  })
  void workRunsTwiceWithoutASafetyStep(String model, String variant, @TempDir Path folder)
      throws Exception {
    assertThat(verify(folder, model, "-O0", "-D" + variant)).contains(COUNTEREXAMPLE);
  }

  @Test
  void someNodeGetsTheLeaseOnceTheFaultsEnd(@TempDir Path folder) throws Exception {
    assertThat(verify(folder, "arbiter", "-O1", "-DPROGRESS"))
        .contains("errors: 0")
        .doesNotContain("Search not completed", "max search depth too small");
  }

  @ParameterizedTest
  @ValueSource(strings = {"NO_BOUND", "OUTSIDER"})
  void meshStaysDownWithoutABoundOrWithOnlyAnOutsider(String variant, @TempDir Path folder)
      throws Exception {
    assertThat(verify(folder, "arbiter", "-O0", "-DPROGRESS", "-D" + variant))
        .contains(COUNTEREXAMPLE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"EXIT_ON_ANY_LEASE", "EXIT_ON_NEWER_LIST"})
  void healthyNodeExitsOnWeakerEvidence(String variant, @TempDir Path folder) throws Exception {
    assertThat(verify(folder, "recovery", "-O0", "-D" + variant)).contains(COUNTEREXAMPLE);
  }

  /**
   * Generates, compiles and runs the verifier of a model, and returns its report.
   *
   * @param optimization the option for gcc. Optimizing saves time only in a complete search
   */
  private static String verify(Path folder, String model, String optimization, String... switches)
      throws IOException, InterruptedException {
    String file = model + ".pml";
    Files.copy(ModuleFiles.path("src/test/spin", file), folder.resolve(file));
    List<String> generate = new ArrayList<>(List.of("spin"));
    generate.addAll(List.of(switches));
    generate.addAll(List.of("-a", file));
    run(folder, generate);
    run(folder, List.of("gcc", optimization, "-DSAFETY", "-DMEMLIM=512", "-o", "pan", "pan.c"));
    return run(folder, List.of("./pan", "-m100000", "-w22", "-n"));
  }

  private static String run(Path folder, List<String> command) {
    return Program.of(command).in(folder).timeout(Duration.ofMinutes(4)).run().assertSuccess();
  }
}
