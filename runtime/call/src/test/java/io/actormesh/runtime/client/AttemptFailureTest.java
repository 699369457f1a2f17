package io.actormesh.runtime.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.AttemptResult;
import io.actormesh.runtime.link.LinkFailure;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import org.junit.jupiter.api.Test;

class AttemptFailureTest {

  @Test
  void nodeWithoutCreditIsOverloadedNotLost() {
    assertThat(attemptResult(LinkFailure.NO_CREDIT, false)).isEqualTo(AttemptResult.OVERLOADED);
    assertThat(attemptResult(LinkFailure.NOT_CONNECTED, false)).isEqualTo(AttemptResult.LOST);
  }

  @Test
  void deadlineCountsAgainstEndpointOnlyIfCallMayHaveRun() {
    assertThat(attemptResult(LinkFailure.DEADLINE, true)).isEqualTo(AttemptResult.FAILED);
    assertThat(attemptResult(LinkFailure.DEADLINE, false)).isEqualTo(AttemptResult.UNKNOWN);
  }

  @Test
  void failureOfNestedCallDoesNotCountAgainstEndpoint() {
    assertThat(attemptResult(RefusalReason.FAILED, false)).isEqualTo(AttemptResult.FAILED);
    assertThat(attemptResult(RefusalReason.FAILED, true)).isEqualTo(AttemptResult.UNKNOWN);
    assertThat(attemptResult(RefusalReason.UNANSWERED, true)).isEqualTo(AttemptResult.UNKNOWN);
  }

  private static AttemptResult attemptResult(RefusalReason reason, boolean nested) {
    return AttemptFailure.of(new Refusal(reason, "", 0, nested)).result();
  }

  private static AttemptResult attemptResult(LinkFailure failure, boolean mayHaveRun) {
    return AttemptFailure.of(failure, mayHaveRun, "", null).result();
  }
}
