package io.actormesh.it.durable;

import io.actormesh.it.durable.StrayRun.Scenario;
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

/** Tests that a copy of the database and a stray process do not harm a mesh with an arbiter. */
@Timeout(value = 12, unit = TimeUnit.MINUTES)
@Tag("extended")
@StartsJvms
@MostlyWaits
@Needs({"iproute2", "nftables"})
class StrayProcessTest {

  @TempDir Path folder;

  @Test
  void laptopAndRenamedNodeFailAndNameTheRunningMesh() throws Exception {
    run(Scenario.SECOND_MESH);
  }

  @Tag("full")
  @Test
  void onlyAHolderOfTheLatestSecretContinuesAStoppedMesh() throws Exception {
    run(Scenario.OTHER_SECRET);
  }

  @Tag("full")
  @Test
  void stagingFormsItsOwnMeshOnADumpAndKeepsItsPolicies() throws Exception {
    run(Scenario.STAGING);
  }

  @Tag("full")
  @Test
  void nodeOnALogicalReplicaFails() throws Exception {
    run(Scenario.REPLICA);
  }

  @Tag("full")
  @Test
  void loneNodeStopsItsSingletonBeforeItIsReplaced() throws Exception {
    run(Scenario.LONE_NODE);
  }

  @Tag("full")
  @Test
  void replacementOfAnIsolatedZoneStartsNoSingletonUntilTheNodesAreDeclaredLost() throws Exception {
    run(Scenario.ZONE);
  }

  @Tag("full")
  @Test
  void forgottenMachineTakesOverOnlyWhenAnOperatorSaysSo() throws Exception {
    run(Scenario.FORGOTTEN_MACHINE);
  }

  @Tag("full")
  @Test
  void outsiderWithTheOnlyValidPasswordDoesNotTakeOver() throws Exception {
    run(Scenario.PASSWORD_OF_OUTSIDER);
  }

  @Tag("full")
  @Test
  void nodeThatRestartsBehindAPartitionIsNotReady() throws Exception {
    run(Scenario.PARTITION);
  }

  @Tag("full")
  @Test
  void nodeWithAClosedLinkPortHasNoPartitions() throws Exception {
    run(Scenario.LINK_PORT);
  }

  @Tag("full")
  @Test
  void passwordRotationStallsNoRollout() throws Exception {
    run(Scenario.PASSWORD_ROTATION);
  }

  @Tag("full")
  @Test
  @UsesRelease
  void meshIsUpdatedFromThePreviousReleaseAndRolledBack(EarlierRelease release) throws Exception {
    run(Scenario.RELEASES, release.jvmOptionsFor(StrayNode.class));
  }

  private void run(Scenario scenario, String... release) throws Exception {
    Namespaces.run(
        ArbiterMesh.java(StrayRun.class.getName(), scenario.name(), folder.toString())
            .arguments(List.of(release)),
        folder);
  }
}
