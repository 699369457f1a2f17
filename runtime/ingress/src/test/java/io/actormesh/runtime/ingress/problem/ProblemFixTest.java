package io.actormesh.runtime.ingress.problem;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.ingress.route.PathText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemFixTest {

  private static String json(ProblemDetails problem) {
    return new String(ProblemJson.write(problem, "r1"), UTF_8);
  }

  @Test
  void malformedUrlGetsNoAdviceAboutAField() {
    InvalidRequestException malformed =
        catchThrowableOfType(InvalidRequestException.class, () -> PathText.segments("/a%zz"));
    assertThat(json(malformed.problem())).contains("\"fix\":\"Correct the request;");
  }

  @Test
  void invalidFieldKeepsTheAdviceOfItsCode() {
    assertThat(json(ProblemDetails.of(FailureCode.BAD_REQUEST, "Missing.").path("$.name")))
        .contains(FailureCode.BAD_REQUEST.fix());
  }

  @ParameterizedTest
  @CsvSource({
    "BODY_TOO_LARGE, maxBody",
    "BODY_TIMEOUT, ingress.proxy.idle-timeout",
    "REPLY_TOO_LARGE, ingress.max-response",
    "DEADLINE, ingress.proxy.idle-timeout"
  })
  void adviceNamesTheLimitThatWasReached(FailureCode code, String limit) {
    assertThat(json(ProblemDetails.of(code, "Exceeded.").withLimit(limit, 1)))
        .contains("raise the limit " + limit + ".");
  }

  @Test
  void failedCallKeepsItsOwnAdvice() {
    MeshFailure failure =
        MeshFailure.of(FailureDetail.of(FailureCode.OVERLOADED, "partner", "GET", "Status 429."))
            .withAdvice("Send fewer requests.", null);
    assertThat(json(ProblemDetails.of(failure))).contains("\"fix\":\"Send fewer requests.\"");
  }
}
