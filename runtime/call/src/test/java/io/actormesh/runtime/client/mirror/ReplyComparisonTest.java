package io.actormesh.runtime.client.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReplyComparisonTest {

  @Test
  void reportsPathsThatDiffer() {
    assertThat(
            differences(
                "{\"id\":1,\"items\":[{\"price\":7,\"name\":\"tea\"},{\"price\":1}],\"a\":true}",
                "{\"id\":2,\"items\":[{\"price\":8,\"name\":\"tea\"}],\"b\":null}",
                Set.of("id")))
        .containsExactly(
            "a: true / (missing)",
            "b: (missing) / null",
            "items[0].price: 7 / 8",
            "items[1]: {\"price\":1} / (missing)");
  }

  @Test
  void ignoredFieldAppliesToAllListElements() {
    String original = "{\"items\":[{\"time\":1},{\"time\":2}]}";
    String mirrored = "{\"items\":[{\"time\":3},{\"time\":4}]}";
    assertThat(differences(original, mirrored, Set.of("items.time"))).isEmpty();
    assertThat(differences(original, mirrored, Set.of())).hasSize(2);
  }

  @Test
  void comparesScalarReplies() {
    assertThat(differences("3", "3", Set.of())).isEmpty();
    assertThat(differences("3", "\"3\"", Set.of())).containsExactly("reply: 3 / \"3\"");
  }

  @Test
  void valuesAreTruncatedOrOmitted() {
    String text = "\"" + "x".repeat(200) + "\"";
    assertThat(differences(text, "1", Set.of()).get(0)).hasSizeLessThan(100).contains("…");
    assertThat(ReplyComparison.differences(bytes(text), bytes("1"), Set.of(), false))
        .containsExactly("reply");
  }

  @Test
  void reportsAtMostTenDifferences() {
    String zeros = "[0" + ",0".repeat(50) + "]";
    assertThat(differences(zeros, "[]", Set.of())).hasSize(10);
  }

  private static List<String> differences(String original, String mirrored, Set<String> ignore) {
    return ReplyComparison.differences(bytes(original), bytes(mirrored), ignore, true);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
