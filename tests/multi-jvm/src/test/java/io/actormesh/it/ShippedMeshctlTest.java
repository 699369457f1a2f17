package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.test.Prerequisites;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the packaged {@code meshctl.jar} as a separate process and checks its output, exit codes and
 * shell completion.
 */
@MeshTest(nodes = 1)
@Tag("extended")
class ShippedMeshctlTest {

  private static final Path JAR = Path.of("../..", "tools", "cli", "target", "meshctl.jar");
  private static final int TIMEOUT_SECONDS = 60;

  @TempDir Path folder;
  private String address = "";

  @EachNode
  static void node(MeshNodeBuilder node) {
    node.host(Probe.CONTRACT, () -> Probe.create("probe"));
  }

  @BeforeEach
  void address(MeshCluster mesh) {
    Prerequisites.require(Files.exists(JAR), "meshctl.jar, which mvn package builds");
    address = "127.0.0.1:" + mesh.node(0).adminPort();
  }

  @Test
  void listsNodesAndReturnsDocumentedExitCodes(MeshCluster mesh) throws Exception {
    CommandRun nodes = meshctl("nodes", "-a", address);
    assertThat(nodes.err()).isEmpty();
    assertThat(nodes.out()).startsWith("NODE ").contains(mesh.node(0).name(), "READY");
    assertThat(nodes.code()).isZero();

    assertThat(meshctl("policies", "diff", "probe", "-s", "deadline = 7 s", "-a", address).code())
        .isEqualTo(1);
    assertThat(meshctl("nodez").code()).isEqualTo(2);
    assertThat(meshctl("endpoints", "prob", "-a", address).code()).isEqualTo(3);
  }

  @Test
  void printsTheVersionOfTheBuild() throws Exception {
    assertThat(meshctl("--version").out()).containsPattern("^meshctl \\d+\\.\\d+\\.\\d+");
  }

  @Test
  void wrongAddressIsReportedWithSuggestedFix() throws Exception {
    CommandRun unreachable = meshctl("nodes", "-a", "127.0.0.1:1");
    assertThat(unreachable.code()).isEqualTo(4);
    assertThat(unreachable.out()).isEmpty();
    assertThat(unreachable.err())
        .startsWith("meshctl: No response from 127.0.0.1:1.")
        .contains("--address")
        .doesNotContain("Exception");

    CommandRun noAddress = meshctl("nodes", "-a", "7626");
    assertThat(noAddress.code()).isEqualTo(2);
    assertThat(noAddress.err()).contains("'7626' (expected: host:port");
  }

  @Test
  void topExitsAfterRequestedIterations() throws Exception {
    CommandRun top = meshctl("top", "-n", "2", "-a", address);

    assertThat(top.err()).isEmpty();
    assertThat(top.code()).isZero();
    assertThat(top.out().lines().filter(line -> line.startsWith("SERVICE "))).hasSize(2);
  }

  @Test
  void topExitsWhenOutputIsClosed() throws Exception {
    Process top = process("top", "-a", address).start();
    try (BufferedReader out = top.inputReader()) {
      assertThat(out.readLine()).startsWith("SERVICE ");
    }
    try {
      assertThat(top.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
      assertThat(top.exitValue()).isZero();
    } finally {
      top.destroyForcibly();
    }
  }

  @Test
  void bashCompletesCommandsAndOptions() throws Exception {
    Path script = Files.writeString(folder.resolve("script"), meshctl("completion").out());

    assertThat(completions(script, "pol")).isEqualTo("policies");
    assertThat(completions(script, "policies", "roll")).isEqualTo("rollback");
    assertThat(completions(script, "policies", "put", "--if")).isEqualTo("--if-revision");
  }

  /** Returns the completions that bash offers for the last of the given words. */
  private String completions(Path script, String... words) throws Exception {
    String typed = String.join(" ", words);
    String command =
        "source %s; COMP_WORDS=(meshctl %s); COMP_CWORD=%d; _complete_meshctl; echo ${COMPREPLY[*]}"
            .formatted(script, typed, words.length);
    return runToCompletion(new ProcessBuilder("bash", "-c", command)).out().strip();
  }

  private CommandRun meshctl(String... args) throws Exception {
    return runToCompletion(process(args));
  }

  private static ProcessBuilder process(String... args) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-jar", JAR.toString()));
    command.addAll(List.of(args));
    ProcessBuilder process = new ProcessBuilder(command);
    process.environment().keySet().removeIf(variable -> variable.startsWith("MESHCTL_"));
    process.environment().put("HOME", "/nowhere");
    return process;
  }

  private CommandRun runToCompletion(ProcessBuilder builder)
      throws IOException, InterruptedException {
    Path out = folder.resolve("out");
    Path err = folder.resolve("err");
    Process process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    try {
      assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS))
          .as("the process exits")
          .isTrue();
      return new CommandRun(process.exitValue(), Files.readString(out), Files.readString(err));
    } finally {
      process.destroyForcibly();
    }
  }
}
