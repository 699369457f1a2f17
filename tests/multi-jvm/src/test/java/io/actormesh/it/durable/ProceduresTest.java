package io.actormesh.it.durable;

import io.actormesh.it.durable.ProcedureRun.Scenario;
import io.actormesh.test.EarlierRelease;
import io.actormesh.test.MostlyWaits;
import io.actormesh.test.Needs;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.UsesRelease;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a mesh with an arbiter recovers from the manual's procedures and from the loss of all
 * nodes without an operator. New nodes have new addresses, and the former addresses are silent.
 */
@Timeout(value = 12, unit = TimeUnit.MINUTES)
@Tag("extended")
@StartsJvms
@MostlyWaits
@Needs({"iproute2", "nftables"})
class ProceduresTest {

  @TempDir Path folder;

  @Test
  void stagingAndProductionStartOnADumpOfRunningNodes() throws Exception {
    run(Scenario.DUMP);
  }

  @Tag("full")
  @Test
  void databaseIsMovedByEachMethodAndUpgraded() throws Exception {
    run(Scenario.MOVE);
  }

  @Tag("full")
  @Test
  void meshResumesAfterAFullStopInEitherOrder() throws Exception {
    run(Scenario.FULL_STOP);
  }

  @Tag("full")
  @Test
  void meshResumesOnABaseBackupOfRunningNodes() throws Exception {
    run(Scenario.BASE_BACKUP);
  }

  @Tag("full")
  @Test
  void rebootedNodesResumeWithTheirDirectories() throws Exception {
    run(Scenario.REBOOT);
  }

  @Tag("full")
  @Test
  void greenTakesOverFromBlueOnlyAsASuccessor() throws Exception {
    run(Scenario.BLUE_GREEN);
  }

  @Tag("full")
  @Test
  void isolatedZoneStopsItsSingletonBeforeItIsReplaced() throws Exception {
    run(Scenario.ZONE);
  }

  @Tag("full")
  @Test
  void replacementThatNeverJoinedDoesNotCountAsASilentMember() throws Exception {
    run(Scenario.KILLED_REPLACEMENT);
  }

  @Tag("full")
  @Test
  @UsesRelease
  void loneNodeOutlastsADatabaseRestartButStopsBeforeThePreviousReleaseReplacesIt(
      EarlierRelease release) throws Exception {
    run(Scenario.LONE_NODE, release.jvmOptionsFor(StrayNode.class));
  }

  private void run(Scenario scenario, String... release) throws Exception {
    Namespaces.run(
        ArbiterMesh.java(ProcedureRun.class.getName(), scenario.name(), folder.toString())
            .arguments(List.of(release)),
        folder);
  }
}
