package io.actormesh.runtime.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.runtime.contract.StoredType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests which stored values a release with other fields refuses to read. */
class StoredLossTest {
  record Paid(long amount) {}

  record WithFee(long amount, long fee) {}

  record WithEmpty(long amount, boolean test, int fee, Optional<String> note, List<String> tags) {}

  record Capped(long amount, Integer cap) {}

  record Priced(long amount, BigDecimal fee) {}

  record Checked(long amount, Optional<Boolean> ok) {}

  record Tagged(long amount, Optional<List<String>> tags) {}

  record Renamed(long cents) {}

  @JsonIgnoreProperties("fee")
  record WithoutFee(long amount) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Tolerant(long amount) {}

  record Nested(Paid paid) {}

  record Moved(WithFee paid) {}

  record Outer(Paid paid, long fee) {}

  record Charges(Set<WithFee> all) {}

  record Amounts(Set<Paid> all) {}

  record DistinctAmounts(Set<WithoutFee> all) {}

  private static StoredCodec codec(Class<?> type) {
    return new StoredCodec(StoredType.of("account", List.of(type)).get(0).shape());
  }

  private static Object read(Object value, Class<?> reader) {
    return codec(reader).decode(codec(value.getClass()).encode(value));
  }

  private static Object readKnown(Object value, Class<?> reader) {
    return codec(reader)
        .decode(codec(value.getClass()).encode(value), Drift.allowingUnknownFields());
  }

  @Test
  void unknownValueFailsAtAnyDepthAndNamesTheAnnotations() {
    assertThatThrownBy(() -> read(new Moved(new WithFee(100, 3)), Nested.class))
        .isInstanceOf(CodecException.class)
        .hasMessageContainingAll(
            "@FormerName(\"fee\")", "Paid with @JsonIgnoreProperties(\"fee\")");
  }

  @Test
  void unknownFieldsWithoutContentAreNoObstacle() {
    assertThat(read(new WithEmpty(1, false, 0, Optional.empty(), List.of()), Paid.class))
        .isEqualTo(new Paid(1));
  }

  @Test
  void declaredDropsAreRead() {
    assertThat(read(new WithFee(100, 3), WithoutFee.class)).isEqualTo(new WithoutFee(100));
    assertThat(read(new WithFee(100, 3), Tolerant.class)).isEqualTo(new Tolerant(100));
    assertThat(readKnown(new WithFee(100, 3), Paid.class)).isEqualTo(new Paid(100));
  }

  @Test
  void probableRenameFailsEvenIfUnknownFieldsAreAllowed() {
    assertThatThrownBy(() -> read(new Renamed(100), Tolerant.class))
        .hasMessageContainingAll("'cents'", "Tolerant.amount");
    assertThatThrownBy(() -> readKnown(new Paid(100), Renamed.class))
        .hasMessageContainingAll("'amount'", "Renamed.cents");
    assertThatThrownBy(() -> readKnown(new Moved(new WithFee(100, 3)), Outer.class))
        .hasMessageContainingAll("'fee'", "Outer.fee");
  }

  @Test
  void setMergesElementsOnlyIfTheirTypeDropsFields() {
    Charges charges = new Charges(Set.of(new WithFee(1, 2), new WithFee(1, 3)));

    assertThatThrownBy(() -> readKnown(charges, Amounts.class)).hasMessageContaining("duplicate");
    assertThat(read(charges, DistinctAmounts.class))
        .isEqualTo(new DistinctAmounts(Set.of(new WithoutFee(1))));
  }

  @Test
  void unknownFieldThatWasSetToZeroFails() {
    for (Object value :
        List.of(
            new Capped(1, 0),
            new Priced(1, BigDecimal.ZERO),
            new Checked(1, Optional.of(false)),
            new Tagged(1, Optional.of(List.of())))) {
      assertThatThrownBy(() -> read(value, Paid.class)).hasMessageContaining("which Paid lacks");
      assertThat(read(value, value.getClass())).isEqualTo(value);
      assertThat(read(value, Tolerant.class)).isEqualTo(new Tolerant(1));
    }
    assertThat(read(new Priced(1, BigDecimal.ZERO), WithoutFee.class)).isEqualTo(new WithoutFee(1));
  }

  @Test
  void keptFieldRemainsSet() {
    StoredCodec old = codec(Paid.class);
    byte[] stored = codec(Capped.class).encode(new Capped(1, 0));

    byte[] rewritten = old.keepUnknownFields(old, stored, old.encode(new Paid(2))).bytes();

    assertThat(codec(Capped.class).decode(rewritten)).isEqualTo(new Capped(2, 0));
    assertThatThrownBy(() -> old.decode(rewritten)).hasMessageContaining("'cap'");
  }
}
