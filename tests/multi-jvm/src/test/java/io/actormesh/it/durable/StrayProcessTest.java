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

/**
 * Tests that a stray or unreachable process does not harm a mesh with an arbiter. {@code
 * ArbiterCredentialsTest} and {@code DatabaseProceduresTest} have the cases that need no firewall.
 */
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
  void outsiderTakesOverOnlyWhenAnOperatorSaysSo() throws Exception {
    run(Scenario.OUTSIDER);
  }

  @Tag("full")
  @Test
  void nodeThatTheMembersCannotReachIsNotReady() throws Exception {
    run(Scenario.UNREACHABLE);
  }

  @Tag("full")
  @Test
  @UsesRelease
  void previousReleaseSharesAMeshAndReplacesALoneNodeOnlyAfterItHasStopped(EarlierRelease release)
      throws Exception {
    run(Scenario.RELEASES, release.jvmOptionsFor(StrayNode.class));
  }

  private void run(Scenario scenario, String... release) throws Exception {
    Namespaces.run(StrayRun.class, folder, scenario.name(), List.of(release));
  }
}
