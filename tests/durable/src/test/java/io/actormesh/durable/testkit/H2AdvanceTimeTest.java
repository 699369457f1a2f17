package io.actormesh.durable.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Advances the time on the test kit's default database. */
@Tag("full")
class H2AdvanceTimeTest extends AdvanceTimeContract {

  @Override
  String startDatabase() {
    return "";
  }

  @Test
  void reminderThatKeepsFailingIsNamed() {
    schedule("broken", Duration.ofDays(1), false);
    try {
      assertThatThrownBy(() -> mesh.advance(Duration.ofDays(7)))
          .isInstanceOf(AssertionError.class)
          .hasMessageContainingAll("keeps failing", "'ring' of alarm, key broken", "last failure");
    } finally {
      cancel("broken");
    }
  }
}
