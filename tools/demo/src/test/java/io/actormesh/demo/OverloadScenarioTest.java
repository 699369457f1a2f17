package io.actormesh.demo;

import static io.actormesh.demo.OverloadScenario.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.demo.LoadRun.Response;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class OverloadScenarioTest {

  private static final CustomerGroup GUESTS = new CustomerGroup("guest", "none", 3, 100);

  @Test
  void sheddingPassesRegardlessOfLatency() {
    assertThat(violations(response(MEMBERS, 200), response(GUESTS, 503), response(GUESTS, 429)))
        .isEmpty();
  }

  @Test
  void timeoutsDoNotCountAsShedding() {
    assertThat(violations(response(MEMBERS, 200), response(GUESTS, 504), response(GUESTS, 429)))
        .singleElement()
        .asString()
        .contains("not shed");
  }

  @Test
  void rejectionsNeedRetryAfter() {
    Response withoutRetryAfter = new Response(GUESTS, 503, false, Duration.ZERO);

    assertThat(violations(response(MEMBERS, 200), withoutRetryAfter, response(GUESTS, 429)))
        .singleElement()
        .asString()
        .contains("Retry-After");
  }

  @Test
  void quotaAndPriorityMustTakeEffect() {
    assertThat(violations(response(MEMBERS, 503), response(GUESTS, 200)))
        .satisfiesExactly(
            quota -> assertThat(quota).contains("quota"),
            priority -> assertThat(priority).contains("priority"));
  }

  private static List<String> violations(Response... responses) {
    return OverloadScenario.violations(new LoadRun(List.of(responses), Duration.ofSeconds(1)));
  }

  private static Response response(CustomerGroup group, int status) {
    return new Response(group, status, true, Duration.ofSeconds(10));
  }
}
