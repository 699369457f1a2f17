package io.actormesh.it;

import static io.actormesh.it.NamespacedMesh.ARCHIVES;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.it.Fault.Kind;
import io.actormesh.test.Needs;
import io.actormesh.test.NodeNetwork;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.StartsJvms;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs each node in a separate network namespace and lets the kernel drop packets between them.
 * Where namespaces cannot be created, {@link PartitionTest} and {@link RandomFaultsTest} provide
 * similar coverage.
 */
@Tag("full")
@StartsJvms
@Needs({"iproute2", "nftables"})
class RealNetworkTest {

  private static final int FAULTS = Integer.getInteger("faults", 8);
  private static final long SEED = Long.getLong("faults.seed", System.nanoTime() % 1_000_000);

  @TempDir Path folder;

  private String profile = "fast";

  @Tag("soak")
  @Test
  void isolatedFirstSeedDoesNotFormSecondMeshAndRejoins() throws Exception {
    run(3, List.of(new Fault(Kind.ISOLATED, 0, 0, Duration.ofSeconds(28))));
    assertThat(Files.readString(folder.resolve("node-0.log"))).contains("Not forming a new mesh");
  }

  @Tag("soak")
  @Test
  void onlyOneEndOfBrokenLinkIsRemovedAndOnlyOnce() throws Exception {
    run(5, List.of(new Fault(Kind.PAIR_DISCONNECTED, 0, 4, Duration.ofSeconds(75))));
    StringBuilder duringFault = new StringBuilder();
    for (String log : List.of("node-0.log", "node-4.log")) {
      String text = Files.readString(folder.resolve(log));
      duringFault.append(text.substring(text.indexOf(NamespacedMesh.FAULT_MARKER)));
    }
    assertThat(duringFault).containsOnlyOnce("terminated because it was removed");
  }

  @Tag("soak")
  @Test
  void oneWayPacketLossNeverCausesDuplicateExecution() throws Exception {
    run(3, List.of(new Fault(Kind.ONE_WAY, 0, 1, Duration.ofSeconds(3))));
  }

  /** The first seed runs the singleton, and its client keeps calling it during the fault. */
  @Test
  void liveNodeBehindRejectingFirewallStopsBeforeItIsRemovedEarly() throws Exception {
    Prerequisites.require(
        NodeNetwork.succeeds("nft", "list", "ruleset"), "nft (nftables) and root");
    profile = "standard";
    run(3, List.of(new Fault(Kind.REJECTED, 0, 0, Duration.ofSeconds(14))));
    assertThat(
            Files.readString(folder.resolve("node-1.log"))
                + Files.readString(folder.resolve("node-2.log")))
        .contains("because its port refuses connections", "ENTRY ");
  }

  @Tag("soak")
  @Test
  @Timeout(value = 40, unit = TimeUnit.MINUTES)
  void randomFaultsNeverCauseDuplicateExecution() throws Exception {
    var kinds =
        EnumSet.of(
            Kind.ISOLATED, Kind.PAIR_ISOLATED, Kind.PAIR_DISCONNECTED, Kind.ONE_WAY, Kind.KILLED);
    run(5, Fault.random(SEED, FAULTS, 5, kinds));
  }

  private void run(int nodes, List<Fault> faults) throws Exception {
    Prerequisites.require(
        NodeNetwork.succeeds("ip", "link", "add", "mesh", "type", "bridge"),
        "network namespaces (Linux, root, ip and unshare)");
    Program mesh =
        Program.java("-D" + ARCHIVES + "=" + System.getProperty(ARCHIVES, ""))
            .arguments("-D" + NamespacedMesh.PROFILE + "=" + profile)
            .arguments("-cp", System.getProperty("java.class.path"), NamespacedMesh.class.getName())
            .arguments(Integer.toString(nodes), folder.toString())
            .arguments(faults.stream().map(Fault::toString).toList())
            .prefix(NodeNetwork.isolated())
            .log(folder.resolve("run.log"))
            .timeout(Duration.ofMinutes(40));
    try {
      Program.Result run = mesh.run();
      assertThat(run.exitCode()).as("seed %s %s\n%s", SEED, faults, run.output()).isZero();
    } finally {
      printNodeLogs();
    }
  }

  private void printNodeLogs() throws IOException {
    try (DirectoryStream<Path> logs = Files.newDirectoryStream(folder, "node-*.log")) {
      for (Path log : logs) {
        System.out.println("----- " + log.getFileName() + "\n" + Files.readString(log));
      }
    }
  }
}
