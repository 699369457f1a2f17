package io.actormesh.runtime.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.call.NestedCalls.Entry;
import io.actormesh.runtime.call.NestedCalls.Summary;
import org.junit.jupiter.api.Test;

class NestedCallsTest {

  private final NestedCalls calls = new NestedCalls(null);

  @Test
  void namesOldestCallInFlightWhateverTheOrderOfCompletion() {
    Entry first = calls.onStarted("a", "get", 1);
    Entry second = calls.onStarted("b", "get", 2);
    Entry third = calls.onStarted("c", "get", 3);
    Entry fourth = calls.onStarted("d", "get", 4);

    calls.onCompleted(second, null);
    calls.onCompleted(fourth, null);
    calls.onCompleted(first, null);
    assertThat(calls.summary()).isEqualTo(new Summary("its call to c/get was in flight", 3));

    calls.onCompleted(third, null);
    assertThat(calls.summary()).isNull();
  }

  @Test
  void keepsLastFailureAfterLaterCalls() {
    calls.onCompleted(calls.onStarted("a", "get", 1), "MESH-REJECTED");
    calls.onCompleted(calls.onStarted("b", "get", 2), "MESH-NO-ROUTE");
    Entry later = calls.onStarted("c", "get", 3);
    String failure = "its call to b/get failed with MESH-NO-ROUTE";

    assertThat(calls.summary())
        .isEqualTo(new Summary(failure + ", and its call to c/get was in flight", 2));

    calls.onCompleted(later, null);
    assertThat(calls.summary()).isEqualTo(new Summary(failure, 2));
  }
}
