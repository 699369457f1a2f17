package io.actormesh.runtime.node.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.traffic.Groups;
import io.actormesh.router.traffic.Selector;
import io.actormesh.runtime.config.NodeSettings;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OwnGroupsTest {

  @Test
  void nodeBelongsToGroupsByZoneVersionAndLabels() {
    Groups named =
        new Groups(
            Map.of(
                "gold",
                new Selector(Map.of("zone", Set.of("eu-1", "eu-2"), "tier", Set.of("gold"))),
                "test",
                Selector.of("stage", "test")));
    OwnGroups groups = new OwnGroups(node("eu-1", "2.0", Map.of("tier", "gold")), named);

    assertThat(groups).accepts("gold", "zone:eu-1", "version:2.0", "tier:gold", "stage:");
    assertThat(groups).rejects("test", "zone:eu-2", "tier:silver", "nobody");
    assertThat(groups).as("repeated lookup").accepts("gold").rejects("test");
  }

  private static NodeSettings.Node node(String zone, String version, Map<String, String> labels) {
    NodeSettings.Services none = new NodeSettings.Services(false, Set.of());
    return new NodeSettings.Node(
        Optional.empty(), "localhost", "localhost", zone, version, labels, none, Map.of(), false);
  }
}
