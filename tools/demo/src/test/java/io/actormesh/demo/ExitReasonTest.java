package io.actormesh.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ExitReasonTest {

  @Test
  void reportsFindingsOfFailedStart() {
    assertThat(
            ExitReason.of(
                1,
                List.of(
                    "15:29:17.202 ERROR TcpListener: Bind failed",
                    "Exception in thread \"main\" io.actormesh.runtime.node.StartException: Node",
                    "  - Failed to bind the HTTP ingress to 127.0.0.1:23998",
                    "  - A port is already in use.",
                    "\tat io.actormesh.runtime.node.assembly.NodeStart.run(NodeStart.java:1)",
                    "Caused by: java.net.BindException: Address already in use")))
        .isEqualTo(
            "exit code 1: Failed to bind the HTTP ingress to 127.0.0.1:23998"
                + " A port is already in use.");
  }

  @Test
  void reportsFailedHeapReservation() {
    assertThat(
            ExitReason.of(
                1,
                List.of(
                    "Error occurred during initialization of VM",
                    "Could not reserve enough space for 262144KB object heap")))
        .isEqualTo("exit code 1: Could not reserve enough space for 262144KB object heap");
  }

  @Test
  void reportsNativeMemoryExhaustion() {
    assertThat(
            ExitReason.of(
                1,
                List.of(
                    "#",
                    "# There is insufficient memory for the Java Runtime Environment to continue.",
                    "# An error report file with more information is saved as:",
                    "# /tmp/hs_err_pid30952.log")))
        .isEqualTo(
            "exit code 1: There is insufficient memory for the Java Runtime Environment to"
                + " continue.");
  }

  @Test
  void suggestsOutOfMemoryForKilledProcess() {
    assertThat(ExitReason.of(137, List.of("n1 has started"))).contains("137", "out of memory");
  }

  @Test
  void fallsBackToLastLogLine() {
    assertThat(ExitReason.of(3, List.of("first", "last"))).isEqualTo("exit code 3: last");
    assertThat(ExitReason.of(3, List.of())).contains("exit code 3", "no output");
  }
}
