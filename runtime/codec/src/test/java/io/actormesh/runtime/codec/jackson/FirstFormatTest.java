package io.actormesh.runtime.codec.jackson;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonValue;
import io.actormesh.runtime.codec.jackson.CborTree.Fields;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.runtime.contract.FormerName;
import io.actormesh.runtime.contract.SchemaCompatibility;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.StoredType;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests changed types with objects that have no {@code FieldNote}, as earlier releases write. */
@SuppressWarnings("NullAway")
class FirstFormatTest {

  static final class Added {
    String sku;
    int quantity = 1;
    String unit = "piece";
  }

  record Sku(@JsonValue String code) {}

  record Paid(@JsonAlias("amount") long cents, UUID order, Sku sku, List<String> notes) {}

  sealed interface Command {}

  record Pay(@FormerName("amount") long cents) implements Command {}

  private final Drift drift = new Drift();

  private <T> T read(Class<T> type, Map<String, Object> fields) throws IOException {
    StoredCodec codec = new StoredCodec(StoredType.of("shop", List.of(type)).get(0).shape());
    return type.cast(codec.decode(CborTree.write(new Fields(fields)), drift));
  }

  @Test
  void omittedNullStaysNull() throws IOException {
    Added added = read(Added.class, Map.of("sku", "bolt", "quantity", 0L));

    assertThat(added.quantity).isZero();
    assertThat(added.unit).isNull();
    assertThat(drift.missingFields()).isEmpty();
  }

  @Test
  void missingPrimitiveRevealsAnEarlierVersionOfTheClass() throws IOException {
    Added added = read(Added.class, Map.of("sku", "bolt"));

    assertThat(added.sku).isEqualTo("bolt");
    assertThat(added.quantity).isOne();
    assertThat(added.unit).isEqualTo("piece");
    assertThat(drift.missingFields()).containsExactly("Added.quantity");
  }

  @Test
  void renamedAndRetypedFieldsAreRead() throws IOException {
    UUID order = new UUID(1, 2);

    assertThat(read(Paid.class, Map.of("amount", 500L, "order", order.toString(), "sku", "bolt")))
        .isEqualTo(new Paid(500, order, new Sku("bolt"), List.of()));
    assertThat(drift.missingFields()).isEmpty();
    assertThat(drift.hasUnknownFields()).isFalse();
  }

  @Test
  void fieldWithJsonValueCanBeRenamed() throws IOException {
    assertThat(read(Sku.class, Map.of("value", "bolt"))).isEqualTo(new Sku("bolt"));
  }

  @Test
  void currentNameTakesPrecedenceOverAnAliasInAnyOrder() throws IOException {
    for (List<String> names : List.of(List.of("amount", "cents"), List.of("cents", "amount"))) {
      Map<String, Object> fields = new LinkedHashMap<>();
      names.forEach(name -> fields.put(name, name.equals("cents") ? 500L : 5L));

      assertThat(read(Paid.class, fields).cents()).isEqualTo(500);
      assertThat(drift.hasUnknownFields()).isTrue();
    }
  }

  @Test
  void schemaShowsAnAliasAsAChangedTypeToEarlierReleases() {
    String schema = ServiceContract.of("shop", Command.class).schema().strip();

    assertThat(schema)
        .isEqualTo("pay one-way #0{cents:long,amount:renamed[long],amount>cents:nothing,}");
    assertThat(SchemaCompatibility.findIncompatibility(schema, "pay one-way #0{amount:string,}"))
        .hasValueSatisfying(problem -> assertThat(problem).contains("amount", "long", "string"));
  }
}
