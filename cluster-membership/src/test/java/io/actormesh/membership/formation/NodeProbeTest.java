package io.actormesh.membership.formation;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeProbeTest {

  @Test
  void refusedConnectionMeansAbsentAndTimeoutMeansUnreachable() {
    assertThat(NodeProbe.statusAfterFailure(new ConnectException("refused")))
        .isEqualTo(NodeStatus.ABSENT);
    assertThat(NodeProbe.statusAfterFailure(new SocketTimeoutException()))
        .isEqualTo(NodeStatus.UNREACHABLE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "shop-2: Name or service not known",
        "shop-2: No address associated with hostname",
        "shop-2: Name does not resolve",
        "shop-2: nodename nor servname provided, or not known"
      })
  void nonexistentHostNameMeansAbsent(String message) {
    assertThat(NodeProbe.statusAfterFailure(new UnknownHostException(message)))
        .isEqualTo(NodeStatus.ABSENT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"shop-2: Temporary failure in name resolution", "shop-2: Try again", "shop-2"})
  void temporaryDnsFailureMeansUnreachable(String message) {
    assertThat(NodeProbe.statusAfterFailure(new UnknownHostException(message)))
        .isEqualTo(NodeStatus.UNREACHABLE);
  }
}
