package io.actormesh.test.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherFactory;

/** Tests the messages with which a test JVM shows that its class is making progress. */
class HeartbeatsTest {

  private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
  private final Heartbeats heartbeats =
      new Heartbeats(new DataOutputStream(new BufferedOutputStream(sent)));

  @Test
  void runnerHearsOfEachTestBeforeTheResultOfTheClass() throws IOException {
    LauncherFactory.create()
        .execute(request().selectors(selectClass(TwoTests.class)).build(), heartbeats);
    assertThat(sent.size()).isEqualTo(2);

    ClassResult result = ClassResult.failed("wrong sum", Duration.ofSeconds(1));
    heartbeats.finish(result);

    var in = new DataInputStream(new ByteArrayInputStream(sent.toByteArray()));
    assertThat(Heartbeats.awaitResult(in)).isEqualTo(result);
    assertThat(in.available()).isZero();
  }

  static class TwoTests {
    @Test
    void first() {}

    @Test
    void second() {}
  }
}
