package io.actormesh.it.durable;

import io.actormesh.it.durable.ProcedureRun.Scenario;
import io.actormesh.test.MostlyWaits;
import io.actormesh.test.Needs;
import io.actormesh.test.StartsJvms;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that new processes take over a mesh with an arbiter. They have new addresses, and the
 * former addresses are silent. {@code DatabaseProceduresTest} runs the manual's other database
 * procedures with nodes in one JVM.
 */
@Timeout(value = 12, unit = TimeUnit.MINUTES)
@Tag("extended")
@StartsJvms
@MostlyWaits
@Needs({"iproute2", "nftables"})
class ProceduresTest {

  @TempDir Path folder;

  @Test
  void meshResumesOnADumpOfRunningNodes() throws Exception {
    run(Scenario.DUMP);
  }

  @Tag("full")
  @Test
  void successorsTakeOverAndStopTheirSingletonInAnIsolatedZone() throws Exception {
    run(Scenario.WITH_BOUND);
  }

  @Tag("full")
  @Test
  void nodesWithoutABoundNeedAnOperatorOnlyIfSeveralMayStillRun() throws Exception {
    run(Scenario.WITHOUT_BOUND);
  }

  private void run(Scenario scenario) throws Exception {
    Namespaces.run(ProcedureRun.class, folder, scenario.name(), List.of());
  }
}
