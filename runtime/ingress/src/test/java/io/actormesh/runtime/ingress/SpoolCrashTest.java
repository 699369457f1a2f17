package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Kills a process while it is spooling an upload. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
class SpoolCrashTest {

  /** Starts an ingress and an upload that never ends. */
  public static void main(String[] arguments) throws Exception {
    try (IngressFixture ingress = Uploads.start(Path.of(arguments[0]));
        Socket upload =
            Uploads.startUpload(
                ingress.ingress.port(), "/store", Uploads.file(Uploads.content(900_000)))) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> ingress.observer.spool.get().usedBytes() > 500_000);
      System.out.println("spooling");
      // Blocks until the process is killed.
      System.exit(upload.getInputStream().read());
    }
  }

  @Test
  void spoolFileIsPrivateAndDoesNotSurviveAKill(@TempDir Path directory) throws Exception {
    try (RunningProgram node =
        Program.java(
                "-cp",
                System.getProperty("java.class.path"),
                SpoolCrashTest.class.getName(),
                directory.toString())
            .start()) {
      node.awaitOutput("spooling");
      List<Path> files = openFiles(node.pid(), directory.toRealPath());
      assertThat(files).hasSize(1);
      assertThat(Files.size(files.get(0))).isGreaterThan(500_000);
      assertThat(Files.getPosixFilePermissions(files.get(0)))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
      node.kill();
    }
    assertThat(directory).isEmptyDirectory();
  }

  private static List<Path> openFiles(long pid, Path directory) throws IOException {
    try (Stream<Path> descriptors = Files.list(Path.of("/proc/" + pid + "/fd"))) {
      return descriptors.filter(descriptor -> isIn(descriptor, directory)).toList();
    }
  }

  private static boolean isIn(Path descriptor, Path directory) {
    try {
      return Files.readSymbolicLink(descriptor).startsWith(directory);
    } catch (IOException closedMeanwhile) {
      return false;
    }
  }
}
