package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.ingress.request.SharedClientWarning;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class SharedClientWarningTest {

  private static final Logger LOG = (Logger) LoggerFactory.getLogger(SharedClientWarning.class);

  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

  @BeforeEach
  void attachAppender() {
    lines.start();
    LOG.addAppender(lines);
  }

  @AfterEach
  void detachAppender() {
    LOG.detachAppender(lines);
  }

  private static void rejectTwoClients(String settings) throws Exception {
    try (IngressFixture ingress = new IngressFixture(IngressFixture.withConfig(settings))) {
      ingress.gateway.failWith(
          MeshFailure.of(
              FailureDetail.of(FailureCode.RATE_LIMIT, "shop", "greet", "Rate limit exceeded.")));
      for (String client : new String[] {"198.51.100.1", "198.51.100.2"}) {
        var rejected =
            ingress.send(
                ingress
                    .post("/shop/greet", "{\"name\":\"Ann\"}")
                    .header("X-Forwarded-For", client));
        assertThat(rejected.statusCode()).isEqualTo(429);
      }
    }
  }

  @Test
  void warnsOnceWhenClientsOfUntrustedProxyShareRateLimit() throws Exception {
    rejectTwoClients("");
    assertThat(lines.list)
        .singleElement()
        .satisfies(
            line ->
                assertThat(line.getFormattedMessage())
                    .contains("127.0.0.1", "actormesh.ingress.trusted-proxies"));
  }

  @Test
  void doesNotWarnForClientsOfTrustedProxy() throws Exception {
    rejectTwoClients("trusted-proxies = [127.0.0.1]");
    assertThat(lines.list).isEmpty();
  }
}
