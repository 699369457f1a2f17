package io.actormesh.runtime.node.plan;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.feature.Feature;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeparateMeshTest {

  private static final String JOURNAL = "pekko.persistence.journal.plugin = jdbc-journal\n";
  private static final String BOOTSTRAP =
      "pekko.management.cluster.bootstrap.contact-point-discovery.service-name = shop\n";

  @ParameterizedTest
  @ValueSource(
      strings = {
        JOURNAL + BOOTSTRAP,
        BOOTSTRAP + "actormesh.state.url = \"jdbc:postgresql://127.0.0.1/shop\"",
        JOURNAL + "pekko.discovery.method = config",
        JOURNAL + "pekko.cluster.seed-nodes = [\"pekko://shop@127.0.0.1:1\"]"
      })
  void unusedFormationSettingsStopANodeWithASharedJournal(String settings) {
    assertThatThrownBy(() -> plan(settings))
        .hasMessageContainingAll("actormesh.discovery.method", "its own mesh");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        BOOTSTRAP,
        JOURNAL,
        JOURNAL + BOOTSTRAP + "actormesh.discovery.method = self",
        JOURNAL + BOOTSTRAP + "actormesh.discovery.seeds = [\"127.0.0.1:7355\"]",
        JOURNAL + "pekko.cluster.seed-nodes = [\"pekko://shop@127.0.0.1:7355\"]"
      })
  void otherNodesStart(String settings) {
    assertThatCode(() -> plan(settings)).doesNotThrowAnyException();
  }

  private static NodePlan plan(String settings) {
    ApplicationConfig config = new ApplicationConfig();
    config.add(ConfigFactory.parseString(settings));
    return NodePlan.of(
        config,
        Map.of(),
        List.of(),
        Map.of(),
        List.of(),
        List.of(),
        List.of(),
        Map.of(),
        null,
        Feature::validateAll);
  }
}
