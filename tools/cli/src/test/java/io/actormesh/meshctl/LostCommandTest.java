package io.actormesh.meshctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LostCommandTest {

  private static final String REQUEST = "POST /mesh/v1/nodes/lost?nodes=b%2Cc&";
  private static final String NODES = "{\"nodes\":[\"b\",\"c\"]}";

  @Test
  void actsOnlyWithConfirmation() throws IOException {
    try (FakeNode node = new FakeNode()) {
      FakeNode.Run preview = node.on(REQUEST + "dryRun=true", 200, NODES).meshctl("lost", "b", "c");
      assertThat(preview.code()).isEqualTo(2);
      assertThat(preview.out()).contains("Would declare permanently lost: b, c.");
      assertThat(preview.err()).contains("Nothing was changed", "run twice", "--yes");

      FakeNode.Run run =
          node.on(REQUEST + "confirm=true", 202, NODES).meshctl("lost", "b", "c", "--yes");
      assertThat(run.code()).isZero();
      assertThat(run.out()).contains("Declared permanently lost: b, c.", "run twice");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "409, Node b responds., Node b responds.",
    "405, Method not allowed., a release that lacks this command",
    "403, Forbidden., --token"
  })
  void reportsRefusals(int status, String detail, String expected) throws IOException {
    try (FakeNode node = new FakeNode()) {
      String problem = "{\"code\":\"MESH-BAD-REQUEST\",\"detail\":\"" + detail + "\"}";
      FakeNode.Run run =
          node.on(REQUEST + "confirm=true", status, problem).meshctl("lost", "b", "c", "--yes");
      assertThat(run.code()).isEqualTo(3);
      assertThat(run.err()).contains(expected);
    }
  }

  @Test
  void missingNodeIsUsageError() throws IOException {
    try (FakeNode node = new FakeNode()) {
      assertThat(node.meshctl("lost", "--yes").code()).isEqualTo(2);
      assertThat(node.meshctl("lost", "", "--yes").code()).isEqualTo(2);
      assertThat(node.lastRequest().line()).isEmpty();
    }
  }
}
