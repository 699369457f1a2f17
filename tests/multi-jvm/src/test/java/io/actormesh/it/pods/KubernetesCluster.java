package io.actormesh.it.pods;

import io.actormesh.test.Jdk25;
import io.actormesh.test.ModuleFiles;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import org.jspecify.annotations.Nullable;

/**
 * A single-node cluster with a kubelet and containerd, which the scripts in {@code
 * build-config/kubernetes} run in their own namespaces. It also ends when this JVM dies, because
 * that closes its standard input.
 */
@Needs("pods")
final class KubernetesCluster implements AutoCloseable {

  static final Path REPOSITORY = ModuleFiles.path("../..");

  private static final Path SCRIPTS = REPOSITORY.resolve("build-config/kubernetes");
  private static final Path SAVED_LOGS = ModuleFiles.path("target/kubernetes-logs");
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final Path directory;
  private @Nullable RunningProgram node;
  private long initPid;

  KubernetesCluster() throws IOException {
    // The cluster's user may be unable to reach the build directory.
    directory = Files.createTempDirectory(Path.of("/tmp"), "actormesh-pods-");
  }

  /** Starts the node and waits until it is ready. Skips the test if this machine cannot run it. */
  void start() {
    RunningProgram started =
        Program.of(
                SCRIPTS.resolve("start-node"),
                directory.toString(),
                System.getProperty("java.home"),
                Jdk25.home().toString())
            .timeout(TIMEOUT)
            .start();
    node = started;
    MatchResult outcome =
        started.awaitOutput("The node is ready|Unsupported: (.*)\n|Not installed: (.*)\n");
    if (outcome.group(1) != null) {
      Prerequisites.skipWithout(outcome.group(1));
    } else if (outcome.group(2) != null) {
      Prerequisites.require(false, outcome.group(2));
    }
    initPid =
        ProcessHandle.of(started.pid()).stream()
            .flatMap(ProcessHandle::children)
            .filter(child -> child.info().command().orElse("").endsWith("/catatonit"))
            .findFirst()
            .orElseThrow()
            .pid();
  }

  /** Kills all processes of the node at once, and keeps its files. */
  void powerOff() {
    if (node != null) {
      try (RunningProgram stopping = node) {
        node = null;
        stopping.closeInput();
        stopping.awaitExit();
      }
    }
  }

  /** Returns a program that runs on the node. Its working directory has the {@link #file}s. */
  Program program(String... command) {
    return Program.of(SCRIPTS.resolve("in-node"), directory.toString(), Long.toString(initPid))
        .arguments(command)
        .timeout(TIMEOUT);
  }

  /** Runs a command on the node, asserts its success, and returns its standard output. */
  String run(String... command) {
    return program(command).separateErrors().run().assertSuccess();
  }

  /** Returns the path of a file in the working directory of the node's commands. */
  Path file(String name) {
    return directory.resolve("files").resolve(name);
  }

  /** Copies a file or a directory to the node, and makes the cluster's user its owner. */
  void upload(Path source, String name) {
    for (List<String> command :
        List.of(
            List.of("cp", "-rT", source.toString()),
            List.of("chown", "-R", "--reference=" + file("")))) {
      Program.of(command).arguments(file(name).toString()).run().assertSuccess();
    }
  }

  /** Returns the directory with a folder for each pod that has run, including deleted pods. */
  Path podLogs() {
    return directory.resolve("state/logs/pods");
  }

  /** Stops the node, saves its logs in {@code target/kubernetes-logs}, and deletes its files. */
  @Override
  public void close() {
    try {
      powerOff();
    } finally {
      Path logs = directory.resolve("state/logs");
      Program.of("rm", "-rf", SAVED_LOGS.toString()).run().assertSuccess();
      if (Files.isDirectory(logs)) {
        Program.of("cp", "-r", logs.toString(), SAVED_LOGS.toString()).run().assertSuccess();
        System.out.println("The logs of the pods and of Kubernetes are in " + SAVED_LOGS);
      }
      Program.of("rm", "-rf", directory.toString()).run().assertSuccess();
    }
  }
}
