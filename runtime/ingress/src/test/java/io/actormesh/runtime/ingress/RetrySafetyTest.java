package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the HTTP statuses of failures after which the request may have taken effect. */
class RetrySafetyTest {

  /** The statuses on which {@code curl --retry} retries a request. */
  private static final List<Integer> RETRYABLE_STATUSES = List.of(408, 429, 500, 502, 503, 504);

  private static HttpResponse<String> sendFailingRequest(
      IngressFixture ingress, FailureCode code, String method, String path) throws Exception {
    ingress.gateway.failWith(
        MeshFailure.of(FailureDetail.of(code, "shop", "any", "Simulated failure.")));
    return ingress.send(ingress.request(method, path));
  }

  @Test
  void possiblyStartedCallNeverReturnsRetryableStatus() throws Exception {
    try (IngressFixture ingress = new IngressFixture(IngressFixture.withConfig(""))) {
      for (FailureCode code : FailureCode.values()) {
        HttpResponse<String> response = sendFailingRequest(ingress, code, "DELETE", "/orders/1");

        if (code.started() == Started.NO) {
          assertThat(response.statusCode()).as(code.code()).isEqualTo(code.httpStatus());
        } else {
          assertThat(response.statusCode()).as(code.code()).isNotIn(RETRYABLE_STATUSES);
          assertThat(response.headers().firstValue("Retry-After")).isEmpty();
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"none, DELETE", "all, GET"})
  void otherRequestsUseStandardStatuses(String scope, String method) throws Exception {
    try (IngressFixture ingress =
        new IngressFixture(IngressFixture.withConfig("unknown-outcome-status = " + scope))) {
      assertThat(
              sendFailingRequest(ingress, FailureCode.DEADLINE, method, "/orders/1").statusCode())
          .isEqualTo(504);
      assertThat(
              sendFailingRequest(ingress, FailureCode.STATE_UNAVAILABLE, method, "/orders/1")
                  .statusCode())
          .isEqualTo(method.equals("GET") ? 503 : 520);
    }
  }
}
