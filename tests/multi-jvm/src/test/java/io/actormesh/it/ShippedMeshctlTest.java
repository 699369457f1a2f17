package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the packaged {@code meshctl.jar} as a separate process and checks its output, exit codes and
 * shell completion.
 */
@MeshTest(nodes = 1)
@Tag("release")
class ShippedMeshctlTest {

  private static final Path JAR = Path.of("../..", "tools", "cli", "target", "meshctl.jar");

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
  void listsNodesAndReturnsDocumentedExitCodes(MeshCluster mesh) {
    Program.Result nodes = meshctl("nodes", "-a", address);
    assertThat(nodes.errors()).isEmpty();
    assertThat(nodes.output()).startsWith("NODE ").contains(mesh.node(0).name(), "READY");
    assertThat(nodes.exitCode()).isZero();

    assertThat(
            meshctl("policies", "diff", "probe", "-s", "deadline = 7 s", "-a", address).exitCode())
        .isEqualTo(1);
    assertThat(meshctl("nodez").exitCode()).isEqualTo(2);
    assertThat(meshctl("endpoints", "prob", "-a", address).exitCode()).isEqualTo(3);
  }

  @Test
  void printsTheVersionOfTheBuild() {
    assertThat(meshctl("--version").output()).containsPattern("^meshctl \\d+\\.\\d+\\.\\d+");
  }

  @Test
  void wrongAddressIsReportedWithSuggestedFix() {
    Program.Result unreachable = meshctl("nodes", "-a", "127.0.0.1:1");
    assertThat(unreachable.exitCode()).isEqualTo(4);
    assertThat(unreachable.output()).isEmpty();
    assertThat(unreachable.errors())
        .startsWith("meshctl: No response from 127.0.0.1:1.")
        .contains("--address")
        .doesNotContain("Exception");

    Program.Result noAddress = meshctl("nodes", "-a", "7626");
    assertThat(noAddress.exitCode()).isEqualTo(2);
    assertThat(noAddress.errors()).contains("'7626' (expected: host:port");
  }

  @Test
  void topExitsAfterRequestedIterations() {
    Program.Result top = meshctl("top", "-n", "2", "-a", address);

    assertThat(top.errors()).isEmpty();
    assertThat(top.exitCode()).isZero();
    assertThat(top.output().lines().filter(line -> line.startsWith("SERVICE "))).hasSize(2);
  }

  @Test
  void topExitsWhenOutputIsClosed() {
    List<String> readOneLine =
        List.of("bash", "-o", "pipefail", "-c", "\"$@\" | head -n 1", "bash");

    assertThat(program("top", "-a", address).prefix(readOneLine).run().assertSuccess())
        .startsWith("SERVICE ");
  }

  @Test
  void bashCompletesCommandsAndOptions() throws IOException {
    Path script = Files.writeString(folder.resolve("script"), meshctl("completion").output());

    assertThat(completions(script, "pol")).isEqualTo("policies");
    assertThat(completions(script, "policies", "roll")).isEqualTo("rollback");
    assertThat(completions(script, "policies", "put", "--if")).isEqualTo("--if-revision");
  }

  /** Returns the completions that bash offers for the last of the given words. */
  private String completions(Path script, String... words) {
    String typed = String.join(" ", words);
    String command =
        "source %s; COMP_WORDS=(meshctl %s); COMP_CWORD=%d; _complete_meshctl; echo ${COMPREPLY[*]}"
            .formatted(script, typed, words.length);
    return Program.of("bash", "-c", command).separateErrors().run().output().strip();
  }

  private static Program.Result meshctl(String... args) {
    return program(args).run();
  }

  private static Program program(String... args) {
    return Program.java("-jar", JAR.toString())
        .arguments(args)
        .withoutEnv("MESHCTL_")
        .env("HOME", "/nowhere")
        .separateErrors();
  }
}
