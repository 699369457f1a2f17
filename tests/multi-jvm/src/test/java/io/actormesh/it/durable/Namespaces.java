package io.actormesh.it.durable;

import io.actormesh.test.Needs;
import io.actormesh.test.NodeNetwork;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.database.PostgresInstallation;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a program that starts PostgreSQL and nodes in network namespaces of its own. */
@Needs({"iproute2", "nftables"})
final class Namespaces {

  /** The system property that names the directory of the test kit's class archive. */
  private static final String ARCHIVES = "jvm-mesh.class-archive";

  private Namespaces() {}

  /**
   * Returns the command of a JVM with this JVM's class path, and with the test kit's class archive
   * if it exists. The archive requires that the JAR files come first.
   */
  static Program java() {
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .sorted(Comparator.comparing(entry -> !entry.endsWith(".jar")))
            .collect(Collectors.joining(File.pathSeparator));
    String archives = System.getProperty(ARCHIVES, "");
    return Program.java("-Xmx400m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
        // A metaspace that grows causes full collections during the startup.
        .arguments("-XX:MetaspaceSize=200m")
        // JVMs in different PID namespaces would compete for one file of performance counters.
        .arguments("-XX:-UsePerfData")
        .arguments("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote")
        .arguments("-Xlog:cds=off", "-Xlog:cds+dynamic=off", "-D" + ARCHIVES + "=" + archives)
        .arguments(
            latestArchive(archives).map(file -> "-XX:SharedArchiveFile=" + file).stream().toList())
        .arguments("-cp", classPath);
  }

  private static Optional<File> latestArchive(String folder) {
    return Stream.ofNullable(new File(folder).listFiles())
        .flatMap(Stream::of)
        .filter(file -> file.getName().matches("\\p{XDigit}+\\.jsa"))
        .max(Comparator.comparingLong(File::lastModified));
  }

  /** Runs a main class, whose first argument is the folder, and prints the logs in that folder. */
  static void run(Class<?> main, Path folder, String argument, List<String> more)
      throws IOException {
    var unused = PostgresInstallation.get();
    Prerequisites.require(
        NodeNetwork.succeeds("ip", "link", "add", "mesh", "type", "bridge")
            && NodeNetwork.succeeds("nft", "list", "ruleset"),
        "network namespaces (Linux, root, ip, nft and unshare)");
    try {
      java()
          .arguments(main.getName(), folder.toString(), argument)
          .arguments(more)
          .prefix(NodeNetwork.isolated())
          .log(folder.resolve("run.log"))
          .timeout(Duration.ofMinutes(12))
          .run()
          .assertSuccess();
    } finally {
      printLogs(main.getSimpleName() + " " + argument, folder);
    }
  }

  private static void printLogs(String title, Path folder) throws IOException {
    StringBuilder text = new StringBuilder();
    try (DirectoryStream<Path> logs = Files.newDirectoryStream(folder, "*.log")) {
      for (Path log : logs) {
        text.append("----- " + title + ": " + log.getFileName() + "\n" + Files.readString(log));
      }
    }
    System.out.println(text);
  }
}
