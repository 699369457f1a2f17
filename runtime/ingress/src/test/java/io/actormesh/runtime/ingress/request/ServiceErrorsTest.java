package io.actormesh.runtime.ingress.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.failure.Attempt;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ServiceErrorsTest {

  private final VirtualTime ticker = new VirtualTime();
  private final ServiceErrors errors = new ServiceErrors(ticker, service -> false);

  @Test
  void logsABurstAndThenTenFailuresPerSecond() {
    assertThat(loggedOf(500)).isEqualTo(100);

    ticker.advance(Duration.ofSeconds(1));

    assertThat(loggedOf(500)).isEqualTo(10);
  }

  /** Returns the number of failures whose detail refers the client to a line in the log. */
  private long loggedOf(int failures) {
    ProblemDetails problem = ProblemDetails.of(FailureCode.SERVICE_FAILED, "secret");
    List<String> details =
        Stream.generate(() -> errors.redact(problem, "r1").detail()).limit(failures).toList();
    assertThat(details).noneMatch(detail -> detail.contains("secret"));
    return details.stream().filter(detail -> detail.contains("request ID r1")).count();
  }

  @Test
  void hidesTheAddressesOfUnnamedNodes() {
    Attempt attempt =
        new Attempt("192.0.2.1:7355/0", Duration.ZERO, FailureCode.FORBIDDEN, Started.NO);
    String message = "ingress@192.0.2.2:7355 on 192.0.2.2:7355 is not allowed to call shop/greet";
    MeshFailure failure =
        MeshFailure.of(
            new FailureDetail(
                FailureCode.FORBIDDEN,
                "shop",
                "greet",
                message,
                List.of(attempt),
                Started.NO,
                null));

    assertThat(errors.redact(ProblemDetails.of(failure), "id").toString())
        .contains("not allowed to call shop/greet")
        .doesNotContain("192.0.2");
  }
}
