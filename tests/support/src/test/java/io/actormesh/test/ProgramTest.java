package io.actormesh.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramTest {

  /** A script that prints the pid of a child, which ignores SIGTERM, and waits for that child. */
  private static final String PARENT =
      "sh -c 'trap \"\" TERM; echo child $$; exec sleep 60' & wait";

  @TempDir Path folder;

  @Test
  void runsInDirectoryWithEnvironmentAndMergesErrors() throws IOException {
    Program program =
        shell("pwd -P; echo $KEPT-$OLD_NAME; echo ${PATH%%:*} >&2")
            .in(folder)
            .env("KEPT", "a")
            .env("OLD_NAME", "b")
            .withoutEnv("OLD_")
            .prependPath(folder);

    assertThat(program.run().assertSuccess().lines())
        .containsExactly(folder.toRealPath().toString(), "a-", folder.toString());
  }

  @Test
  void prefixPrecedesCommandAndArguments() {
    assertThat(Program.of("b").arguments("c").prefix(List.of("echo", "a")).run().output())
        .isEqualTo("a b c\n");
  }

  @Test
  void failureReportsCommandExitCodeAndBothStreams() {
    Program.Result result = shell("expr 40 + 2; expr 50 + 7 >&2; exit 3").separateErrors().run();

    assertThat(result.assertExitCode(3)).isEqualTo("42\n");
    assertThat(result.errors()).isEqualTo("57\n");
    assertThatThrownBy(result::assertSuccess)
        .hasMessageContainingAll("Exit code 3", "sh -c expr 40 + 2", "42", "57");
  }

  @Test
  void missingOrFailingProgramDoesNotSucceed() {
    assertThat(Program.of(folder.resolve("missing")).succeeds()).isFalse();
    assertThat(Program.of("false").succeeds()).isFalse();
    assertThat(Program.of("true").succeeds()).isTrue();
  }

  @Test
  void largeInputAndOutputDoNotBlock() {
    String text = "ä line\n".repeat(200_000);

    Program.Result result = shell("tee /dev/stderr").input(text).separateErrors().run();

    assertThat(result.assertSuccess()).isEqualTo(text);
    assertThat(result.errors()).isEqualTo(text);
  }

  @Test
  void inputIsEmptyForRunAndOpenForStart() {
    assertThat(Program.of("cat").run().assertSuccess()).isEmpty();
    try (RunningProgram cat = Program.of("cat").start()) {
      cat.closeInput("last");
      assertThat(cat.awaitExit().assertSuccess()).isEqualTo("last");
    }
  }

  @Test
  void logIsReplacedOrAppendedTo() throws IOException {
    Path log = Files.writeString(folder.resolve("log"), "old\n");

    Program.of("echo", "a").log(log).run();
    Program.of("echo", "b").appendLog(log).run();

    assertThat(Files.readString(log)).isEqualTo("a\nb\n");
  }

  @Test
  void timeoutReportsCommandLimitAndOutputAndKillsDescendants() {
    try (RunningProgram parent = shell(PARENT).timeout(Duration.ofSeconds(2)).start()) {
      long child = awaitChild(parent);

      assertThatThrownBy(parent::awaitExit)
          .hasMessageContainingAll("2000 ms", PARENT, "child " + child);
      assertThat(parent.isAlive()).isFalse();
      awaitDeath(child);
    }
  }

  @Test
  void runAndWaitForOutputTimeOut() {
    Program silent = Program.of("sleep", "60").timeout(Duration.ofMillis(100));

    assertThatThrownBy(silent::run).hasMessageContainingAll("100 ms", "sleep 60");
    try (RunningProgram running = silent.start()) {
      assertThatThrownBy(() -> running.awaitOutput("ready"))
          .hasMessageContainingAll("100 ms", "ready", "sleep 60");
      assertThat(running.isAlive()).isFalse();
    }
  }

  @Test
  void waitForOutputFailsWhenProgramExits() {
    try (RunningProgram running = shell("exit 3").start()) {
      assertThatThrownBy(() -> running.awaitOutput("ready")).hasMessageContaining("Exit code 3");
    }
  }

  @Test
  void interruptKillsDescendants() {
    try (RunningProgram parent = shell(PARENT).start()) {
      long child = awaitChild(parent);
      Thread.currentThread().interrupt();

      assertThatThrownBy(parent::awaitExit).hasMessageContaining("Interrupted");
      assertThat(Thread.interrupted()).isTrue();
      awaitDeath(child);
    }
  }

  @Test
  void closeSendsSigtermAndKillSendsSigkill() {
    RunningProgram closed = Program.of("sleep", "60").start();
    RunningProgram killed = shell(PARENT).start();
    long child = awaitChild(killed);

    closed.close();
    killed.kill();

    assertThat(closed.awaitExit().exitCode()).isEqualTo(128 + 15);
    assertThat(killed.awaitExit().exitCode()).isEqualTo(128 + 9);
    assertThat(killed.output()).contains("child " + child);
    awaitDeath(child);
  }

  @Test
  void signalReachesProcess() {
    try (RunningProgram running = Program.of("sleep", "60").start()) {
      running.signal("ALRM");
      assertThat(running.awaitExit().exitCode()).isEqualTo(128 + 14);
    }
  }

  private static Program shell(String script) {
    return Program.of("sh", "-c", script);
  }

  private static long awaitChild(RunningProgram parent) {
    return Long.parseLong(parent.awaitOutput("child (\\d+)\n").group(1));
  }

  /**
   * A zombie, which a container without an init process keeps, counts as dead: it has no command.
   */
  private static void awaitDeath(long pid) {
    await().until(() -> ProcessHandle.of(pid).flatMap(child -> child.info().command()).isEmpty());
  }
}
