package io.actormesh.runtime.codec.jackson;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.contract.StoredType;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CanonicalDigestTest {

  sealed interface Part {}

  record Tags(Optional<Set<String>> tags, Map<String, Set<String>> byName) implements Part {}

  record Order(List<String> lines, List<Part> parts) {}

  record Before(String name, long amount) {}

  record After(long amount, String name, int added, Optional<String> note, List<String> more) {}

  record Scalars(UUID id, Instant time, BigDecimal price, double weight) {}

  private static String digest(Object value) {
    var shape = StoredType.of("orders", List.of(value.getClass()), List.of()).get(0).shape();
    return new StoredCodec(shape).digest(value);
  }

  private static Order withUnordered(String... names) {
    Set<String> set = new LinkedHashSet<>(List.of(names));
    Map<String, Set<String>> map = new LinkedHashMap<>();
    set.forEach(name -> map.put(name, set));
    return new Order(List.of(), List.of(new Tags(Optional.of(set), map)));
  }

  @Test
  void orderOfSetsAndMapsIsIgnored() {
    assertThat(digest(withUnordered("a", "b")))
        .isEqualTo(digest(withUnordered("b", "a")))
        .isNotEqualTo(digest(withUnordered("a", "c")));
  }

  @Test
  void orderOfAListCounts() {
    assertThat(digest(new Order(List.of("a", "b"), List.of())))
        .isNotEqualTo(digest(new Order(List.of("b", "a"), List.of())));
  }

  @Test
  void addedFieldsCountOnlyIfTheyAreSet() {
    assertThat(digest(new Before("a", 1)))
        .isEqualTo(digest(new After(1, "a", 0, Optional.empty(), List.of())))
        .isNotEqualTo(digest(new After(1, "a", 2, Optional.empty(), List.of())));
  }

  @Test
  void digestOfARecordedValueDoesNotChangeBetweenReleases() {
    var value =
        new Scalars(
            new UUID(1, 2),
            Instant.ofEpochSecond(3, 4),
            new BigDecimal("5.60"),
            0x1.52d02c7e14af6p77);

    assertThat(digest(value))
        .isEqualTo("668f0127cec1216707b54ecd4b567b67b71d8726d3f89cd42850b5156828d5d3");
    assertThat(digest(withUnordered("a", "b", "ä", "d")))
        .isEqualTo("3ef67a1041c867f805a67cfdc5857a9b883b5802dc25900db2bf11680f2a32dc");
  }
}
