package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.ingress.request.SharedClientWarning;
import io.actormesh.test.CapturedLogs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SharedClientWarningTest {

  @RegisterExtension final CapturedLogs log = CapturedLogs.of(SharedClientWarning.class);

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
    assertThat(log.messages())
        .singleElement()
        .asString()
        .contains("127.0.0.1", "actormesh.ingress.trusted-proxies");
  }

  @Test
  void doesNotWarnForClientsOfTrustedProxy() throws Exception {
    rejectTwoClients(
        "trusted-proxies = [127.0.0.1], access.rules = [{ allow = [anyone], routes = [\"*\"] }]");
    assertThat(log.messages()).isEmpty();
  }
}
