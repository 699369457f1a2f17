package io.actormesh.runtime.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.telemetry.NodeWarning;
import io.actormesh.runtime.telemetry.NodeWarning.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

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
}
