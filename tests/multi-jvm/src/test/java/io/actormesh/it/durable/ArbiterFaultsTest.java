package io.actormesh.it.durable;

import io.actormesh.it.durable.ArbiterRun.Fault;
import io.actormesh.test.Needs;
import io.actormesh.test.NodeNetwork;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.database.PostgresInstallation;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs transfers through the faults of {@link ArbiterRun}. Every acknowledged transfer must be
 * stored and credited once, no fencing token may go backward, and no stateless request may fail.
 */
@Timeout(value = 12, unit = TimeUnit.MINUTES)
@Tag("extended")
@StartsJvms
@Needs({"iproute2", "nftables"})
class ArbiterFaultsTest {

  @TempDir Path folder;

  @Test
  void higherOfTwoNodesContinuesAlone() throws Exception {
    run(2, Fault.CRASH);
  }

  @Tag("full")
  @Test
  void twoNodesSurviveAllFaults() throws Exception {
    run(2, Fault.PAUSE, Fault.PARTITION, Fault.PROMOTION, Fault.SPLIT, Fault.REPLACEMENT);
  }

  @Tag("full")
  @Test
  void oneOfThreeNodesContinuesAlone() throws Exception {
    run(3, Fault.PARTITION, Fault.PROMOTION, Fault.PAUSE, Fault.CRASH);
  }

  private void run(int nodes, Fault... faults) throws Exception {
    var unused = PostgresInstallation.get();
    Prerequisites.require(
        NodeNetwork.succeeds("ip", "link", "add", "mesh", "type", "bridge")
            && NodeNetwork.succeeds("nft", "list", "ruleset"),
        "network namespaces (Linux, root, ip, nft and unshare)");
    try {
      ArbiterMesh.java(ArbiterRun.class.getName(), Integer.toString(nodes), folder.toString())
          .arguments(Stream.of(faults).map(Fault::name).toList())
          .prefix(NodeNetwork.isolated())
          .log(folder.resolve("run.log"))
          .timeout(Duration.ofMinutes(12))
          .run()
          .assertSuccess();
    } finally {
      try (DirectoryStream<Path> logs = Files.newDirectoryStream(folder, "*.log")) {
        for (Path log : logs) {
          System.out.println("----- " + log.getFileName() + "\n" + Files.readString(log));
        }
      }
    }
  }
}
