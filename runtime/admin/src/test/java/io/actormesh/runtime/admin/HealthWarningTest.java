package io.actormesh.runtime.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.runtime.telemetry.NodeWarning.Kind;
import io.actormesh.runtime.telemetry.StuckHandlerCount;
import io.actormesh.runtime.telemetry.StuckHandlerWarning;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthWarningTest {

  @Test
  void onlyTheSummaryIsPublishedWhateverTheWording() {
    NodeWarning warning =
        NodeWarning.of(Kind.BUSY_KEY, "cart", "A cart is busy.", "The cart of ann is busy.");
    HealthWarning sent = HealthWarning.of("limits", warning);

    assertThat(sent.toReported().warning()).isEqualTo(warning);
    assertThat(HealthWarning.published(List.of(sent)))
        .containsExactly(new HealthWarning("limits", "A cart is busy."));
  }

  @Test
  void kindOfALaterReleaseKeepsItsDetailsPrivate() {
    HealthWarning sent =
        new HealthWarning("new", "ann", new HealthWarning.Facts("NEW", "cart", "somebody", 0));

    assertThat(sent.toReported().warning())
        .isEqualTo(NodeWarning.of(Kind.OTHER, "cart", "somebody", "ann"));
  }

  @Test
  void textOfAnEarlierReleaseGivesTheSameStuckWarning() {
    NodeWarning stuck =
        StuckHandlerWarning.of(
            new StuckHandlerCount("cart", "add", 2), true, Duration.ofSeconds(9), "keys 'ann'");

    assertThat(new HealthWarning("stuck", stuck.details()).toReported().warning()).isEqualTo(stuck);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          limits | The limit queue (9) is rejecting work, and key 'ann' of cart/add holds at least 8 of it. | BUSY_KEY
          limits | The limit queue (9) is rejecting work, and cart/add holds at least 8 of it. | FIXED_LIMIT
          limits | The limit overload (9) is rejecting work, and cart holds at least 8 of it. | ADAPTIVE_LIMIT
          handoff | The handoff of partition 7 of cart is overdue: a restart frees its key. Keys: 'ann' | OVERDUE_HANDOFF
          """)
  void textOfAnEarlierReleaseIsParsed(String check, String text, Kind kind) {
    NodeWarning warning = new HealthWarning(check, text).toReported().warning();

    assertThat(warning.kind()).isEqualTo(kind);
    assertThat(warning.service()).isEqualTo("cart");
    assertThat(warning.summary()).doesNotContain("ann");
  }
}
