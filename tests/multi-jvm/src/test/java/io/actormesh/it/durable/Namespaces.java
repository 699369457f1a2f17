package io.actormesh.it.durable;

import io.actormesh.test.Needs;
import io.actormesh.test.NodeNetwork;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.database.PostgresInstallation;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Runs a program that starts PostgreSQL and nodes in network namespaces of its own. */
@Needs({"iproute2", "nftables"})
final class Namespaces {

  private Namespaces() {}

  /** Runs the program, and prints the logs in its folder. */
  static void run(Program program, Path folder) throws IOException {
    var unused = PostgresInstallation.get();
    Prerequisites.require(
        NodeNetwork.succeeds("ip", "link", "add", "mesh", "type", "bridge")
            && NodeNetwork.succeeds("nft", "list", "ruleset"),
        "network namespaces (Linux, root, ip, nft and unshare)");
    try {
      program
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
