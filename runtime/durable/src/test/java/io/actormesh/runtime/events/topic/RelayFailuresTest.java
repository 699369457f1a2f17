package io.actormesh.runtime.events.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.grpc.DeclaredErrors;
import io.actormesh.runtime.replay.DeliveryAttempt;
import io.actormesh.runtime.replay.FailedCall;
import io.actormesh.runtime.replay.RetryRecorder;
import io.actormesh.runtime.replay.RetryState;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests how the retry state returns from a relay. */
class RelayFailuresTest {
  private final Throwable thrown = new IllegalStateException("no funds");

  private static RetryRecorder recorder(long tenure) {
    return new RetryRecorder(
        new DeliveryAttempt(1, 0, "", RetryState.INITIAL, tenure, false, false, false));
  }

  private static Rejected rejection(String text) {
    return (Rejected)
        MeshFailure.of(FailureDetail.of(FailureCode.REJECTED, "relay", "deliver", text));
  }

  @Test
  void hostAdoptsTheStateAndTheDelay() {
    RetryRecorder relay = recorder(7);
    relay.setCall(FailedCall.causing(1, "no funds"));
    relay.setGroup("bank");
    relay.setDelay(Duration.ofSeconds(9));
    var errors = RelayProtocol.contract("mail-from-orders").operations().get(0).errors();
    String reply = DeclaredErrors.textOf(errors, RelayFailures.toError(thrown, relay));
    RetryRecorder host = recorder(7);

    Throwable reported =
        RelayFailures.record(DeclaredErrors.decode(errors, rejection(reply)), host);

    assertThat(DeclaredErrors.messageOf(reply)).isEqualTo(thrown.toString());
    assertThat(reported.toString()).contains("no funds").doesNotContain("[");
    assertThat(host.state()).isEqualTo(relay.state());
    assertThat(host.delay()).isEqualTo(relay.delay());
  }

  @Test
  void rejectionWithoutAStateCountsAsStarted() {
    RetryRecorder host = recorder(7);
    host.markUnstarted();

    Throwable reported = RelayFailures.record(rejection("Failed to decode the message"), host);

    assertThat(reported).hasMessageContaining("Failed to decode");
    assertThat(host.state().started()).isTrue();
  }
}
