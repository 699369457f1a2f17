package io.actormesh.router.keyed;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetainedKeysTest {

  private static RetainedKeys parse(String label) {
    return RetainedKeys.of(Map.of(RetainedKeys.LABEL, label));
  }

  @Test
  void labelIdentifiesTheKeysWithoutRevealingThem() {
    String label = RetainedKeys.from(Map.of(3, Set.of("alice", "bob"))).toLabelValue();

    assertThat(label).doesNotContain("alice", "bob");
    assertThat(parse(label).contains("alice", 3)).isTrue();
    assertThat(parse(label).contains("bob", 3)).isTrue();
    assertThat(parse(label).contains("carol", 3)).isFalse();
  }

  @Test
  void partitionWithTooManyKeysIsRetainedAsAWhole() {
    Set<String> many =
        IntStream.range(0, RetainedKeys.MAX_HASHES).mapToObj(i -> "key-" + i).collect(toSet());

    RetainedKeys keys =
        parse(RetainedKeys.from(Map.of(3, many, 4, Set.of("alice"))).toLabelValue());

    assertThat(keys.hashes()).hasSize(1);
    assertThat(keys.contains("other", 3)).isTrue();
    assertThat(keys.contains("alice", 4)).isTrue();
    assertThat(keys.contains("other", 4)).isFalse();
    assertThat(parse(RetainedKeys.from(Map.of(3, many)).toLabelValue()).hashes())
        .hasSize(RetainedKeys.MAX_HASHES);
  }

  @Test
  void malformedLabelIsIgnored() {
    for (String label : new String[] {"", "3", "3;", "3;;abc", "3;;zzzzzzzzzzzzzzzz", ";;"}) {
      assertThat(parse(label).isEmpty()).as(label).isTrue();
    }
  }
}
