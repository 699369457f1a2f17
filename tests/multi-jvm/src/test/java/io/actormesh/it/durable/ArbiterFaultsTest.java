package io.actormesh.it.durable;

import io.actormesh.it.durable.ArbiterRun.Fault;
import io.actormesh.test.MostlyWaits;
import io.actormesh.test.Needs;
import io.actormesh.test.StartsJvms;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs transfers through the faults of {@link ArbiterRun}. Every acknowledged transfer must be
 * stored and credited once, no fencing token may go backward, and no stateless request may fail.
 * Each fault occurs once, and {@code ArbiterSimulationTest} varies the number of nodes.
 */
@Timeout(value = 12, unit = TimeUnit.MINUTES)
@Tag("extended")
@StartsJvms
@MostlyWaits
@Needs({"iproute2", "nftables"})
class ArbiterFaultsTest {

  @TempDir Path folder;

  @Test
  void higherOfTwoNodesContinuesAlone() throws Exception {
    run(2, Fault.CRASH);
  }

  @Tag("full")
  @Test
  void twoNodesSurviveAPauseAPromotionASplitAndTheirReplacement() throws Exception {
    run(2, Fault.PAUSE, Fault.PROMOTION, Fault.SPLIT, Fault.REPLACEMENT);
  }

  @Tag("full")
  @Test
  void oneOfThreeNodesContinuesAlone() throws Exception {
    run(3, Fault.PARTITION, Fault.PROMOTION);
  }

  private void run(int nodes, Fault... faults) throws Exception {
    Namespaces.run(
        ArbiterRun.class,
        folder,
        Integer.toString(nodes),
        Stream.of(faults).map(Fault::name).toList());
  }
}
