package io.actormesh.runtime.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.InheritedValues;
import io.actormesh.runtime.link.CallValues;
import org.junit.jupiter.api.Test;

/** Checks that optional values stay out of the public record of a call. */
class CallRecordsTest {

  private static final String ADVICE =
      "Add the value to InheritedValues or CallValues instead; see build-config/conventions.md";

  @Test
  void callContextGainsNoComponent() {
    assertThat(CallContext.class.getRecordComponents()).as(ADVICE).hasSize(11);
  }

  @Test
  void callWithoutOptionalValuesUsesTheSharedInstances() {
    InheritedValues inherited = InheritedValues.NONE.withRequestId(null);

    assertThat(inherited).isSameAs(InheritedValues.NONE);
    assertThat(CallValues.NONE.withInherited(inherited).forAttempt(0, Baggage.EMPTY, null, null))
        .isSameAs(CallValues.NONE);
  }
}
