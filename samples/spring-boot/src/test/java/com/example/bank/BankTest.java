package com.example.bank;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.web.client.RestClient;

@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
class BankTest {

  @LocalServerPort int port;

  @Test
  void dailyLimitAppliesUntilTheNextDay(@Autowired MeshCluster mesh) {
    post("ann", "/accounts/ann/deposits?cents=2000");

    assertThat(post("ann", "/accounts/ann/withdrawals?cents=501")).startsWith("402");
    assertThat(post("ann", "/accounts/ann/withdrawals?cents=500"))
        .isEqualTo("200 {\"cents\":1500}");
    mesh.advance(Duration.ofDays(1));
    assertThat(post("ann", "/accounts/ann/withdrawals?cents=500"))
        .isEqualTo("200 {\"cents\":1000}");
  }

  @Test
  void onlyTheOwnerOrATellerCanWithdraw() {
    post("bob", "/accounts/bob/deposits?cents=5");

    assertThat(post("ann", "/accounts/bob/withdrawals?cents=1")).startsWith("403");
    assertThat(post("teller", "/accounts/bob/withdrawals?cents=1")).isEqualTo("200 {\"cents\":4}");
  }

  @Test
  void eachUserHasTheirOwnIdempotencyKeys() {
    String deposit = "/accounts/charity/deposits?cents=5";

    assertThat(post("ann", deposit)).isEqualTo("200 {\"cents\":5}");
    assertThat(post("ann", deposit)).isEqualTo("200 {\"cents\":5}");
    assertThat(post("bob", deposit)).isEqualTo("200 {\"cents\":10}");
  }

  /** Returns the status and the body. All requests have the same idempotency key. */
  private String post(String user, String path) {
    return RestClient.create("http://127.0.0.1:" + port)
        .post()
        .uri(path)
        .headers(headers -> headers.setBasicAuth(user, user))
        .header("Idempotency-Key", "k1")
        .exchange(
            (request, response) ->
                response.getStatusCode().value() + " " + response.bodyTo(String.class));
  }
}
