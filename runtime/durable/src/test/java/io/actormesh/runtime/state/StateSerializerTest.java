package io.actormesh.runtime.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.actormesh.runtime.contract.StoredType;
import java.io.NotSerializableException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that events stored by one release of an application can be read by other releases. */
class StateSerializerTest {

  interface First {
    sealed interface Event {}

    record Added(String item, int count) implements First.Event {}
  }

  interface Later {
    sealed interface Event {}

    @JsonIgnoreProperties("count")
    record Added(String item, Optional<String> note, List<String> tags) implements Later.Event {}

    record Emptied() implements Later.Event {}
  }

  interface Clashing {
    sealed interface Event {}

    record Added(List<String> item) implements Clashing.Event {}
  }

  private static final String MANIFEST = "1/cart/event";
  private static final First.Added ADDED = new First.Added("tea", 2);
  private static final String VERSION_1 = "bf656164646564bf646974656d6374656165636f756e7402ffff";

  /** The same value with the tag of a subtype and the field {@code !}, which version 1 skips. */
  private static final String VERSION_2 =
      "d9a303bf656164646564bf61214102646974656d6374656165636f756e7402ffff";

  private final StateSerializer first = serializerFor(First.Event.class);
  private final StateSerializer later = serializerFor(Later.Event.class);
  private final byte[] stored = HexFormat.of().parseHex(VERSION_1);

  private static StateSerializer serializerFor(Class<?> type) {
    return new StateSerializer(StoredType.of("cart", List.of(type)));
  }

  @Test
  void writesVersionTwoAndReadsVersionOne() throws Exception {
    assertThat(first.identifier()).isEqualTo(7_355_026);
    assertThat(first.manifest(ADDED)).isEqualTo(MANIFEST);
    assertThat(HexFormat.of().formatHex(first.toBinary(ADDED))).isEqualTo(VERSION_2);
    assertThat(first.fromBinary(stored, MANIFEST)).isEqualTo(ADDED);
  }

  @Test
  void toleratesAddedAndRemovedFieldsButDropsNoUndeclaredValue() throws Exception {
    assertThat(later.fromBinary(stored, MANIFEST))
        .isEqualTo(new Later.Added("tea", Optional.empty(), List.of()));
    byte[] newer = later.toBinary(new Later.Added("tea", Optional.of("green"), List.of("hot")));
    assertThatThrownBy(() -> first.fromBinary(newer, MANIFEST))
        .hasMessageContainingAll(MANIFEST, "'tags'");
  }

  @Test
  void unknownEventTypeFailsDeserialization() {
    byte[] newer = later.toBinary(new Later.Emptied());
    assertThatThrownBy(() -> first.fromBinary(newer, MANIFEST))
        .isInstanceOf(NotSerializableException.class)
        .hasMessageContaining("emptied");
  }

  @Test
  void errorNamesFieldWhoseTypeChanged() {
    assertThatThrownBy(() -> serializerFor(Clashing.Event.class).fromBinary(stored, MANIFEST))
        .isInstanceOf(NotSerializableException.class)
        .hasMessageContainingAll(MANIFEST, "item");
  }
}
