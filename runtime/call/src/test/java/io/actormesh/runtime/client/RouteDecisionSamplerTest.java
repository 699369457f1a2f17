package io.actormesh.runtime.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.cluster.Explanation;
import io.actormesh.router.cluster.Explanation.Candidate;
import io.actormesh.runtime.failure.Decision;
import java.util.List;
import org.junit.jupiter.api.Test;

class RouteDecisionSamplerTest {

  @Test
  void convertsExplanationToDecision() {
    List<Candidate> candidates =
        List.of(
            new Candidate("a/0", "", "", 1, "", 4.25, 3.2),
            new Candidate("b/0", "", "", 1, "draining", 1, 0),
            new Candidate("c/0", "", "", 1, "", Double.NaN, 0));
    Explanation route =
        new Explanation("a/0", "balancer adaptive", "routes[1] prefers [x]", true, candidates);
    assertThat(RouteDecisionSampler.of(route))
        .isEqualTo(
            new Decision(
                "balancer adaptive",
                "routes[1] prefers [x]",
                true,
                List.of(
                    "a/0: 3 calls in flight, score 4.25",
                    "b/0: draining",
                    "c/0: 0 calls in flight"),
                3));
  }
}
