package io.actormesh.runtime.codec.compact;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.contract.Shapes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a copier behaves the same before and after its loop is unrolled. */
class LocalCopiesTest {

  record Shelf(
      int number, @Nullable String label, List<Shelf> shelves, Optional<Map<String, Long>> stock) {
    @Override
    public @Nullable String label() {
      if (number < 0) {
        throw new IllegalStateException("no label");
      }
      return label;
    }
  }

  private static final Shelf INNER = new Shelf(1000, null, List.of(), Optional.of(Map.of("a", 1L)));
  private static final Shelf OUTER = new Shelf(1, "top", List.of(INNER), Optional.empty());

  private static UnaryOperator<Object> copierAfter(int uses) {
    UnaryOperator<Object> copier = LocalCopies.of(Shapes.of(Shelf.class).orElseThrow());
    for (int i = 0; i < uses; i++) {
      var unused = copier.apply(INNER);
    }
    return copier;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, CompactRecord.UNROLL_AFTER})
  void receiverOwnsEveryCollection(int uses) {
    Shelf copy = (Shelf) copierAfter(uses).apply(OUTER);
    assertThat(copy).isEqualTo(OUTER);

    copy.shelves().get(0).stock().orElseThrow().clear();
    copy.shelves().clear();

    assertThat(OUTER.shelves().get(0).stock()).contains(Map.of("a", 1L));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, CompactRecord.UNROLL_AFTER})
  void failureNamesTheField(int uses) {
    Shelf broken = new Shelf(-1, "", List.of(), Optional.empty());
    Shelf outer = new Shelf(1, "top", List.of(broken), Optional.empty());

    assertThatThrownBy(() -> copierAfter(uses).apply(outer))
        .isInstanceOf(CodecException.class)
        .hasMessageContainingAll("shelves.label", "no label");
  }
}
