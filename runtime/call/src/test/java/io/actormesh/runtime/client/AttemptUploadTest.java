package io.actormesh.runtime.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.EndpointLoad;
import io.actormesh.runtime.failure.FailureCode;
import org.junit.jupiter.api.Test;

class AttemptUploadTest {
  private long now;
  private final EndpointLoad load = new EndpointLoad();
  private final AttemptUpload upload = new AttemptUpload(() -> now, load);

  @Test
  void attemptIsInFlightOnlyUntilTheEndpointReads() {
    load.begin();

    upload.onDemand();
    assertThat(load.inFlight()).isZero();

    upload.endInFlight();
    assertThat(load.inFlight()).isZero();
  }

  @Test
  void timeoutIsTheEndpointsFaultOnlyIfItHadMostOfTheTime() {
    upload.onDemand();
    now = 90;
    upload.onWaitEnded();

    assertThat(upload.explains(FailureCode.DEADLINE, upload.serviceNanos(0, 100), 100)).isTrue();
    assertThat(upload.explains(FailureCode.DEADLINE, upload.serviceNanos(0, 190), 100)).isFalse();
    assertThat(upload.explains(FailureCode.SERVICE_FAILED, 0, 100)).isFalse();
  }
}
