package io.actormesh.grpc.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.google.protobuf.DynamicMessage;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

/** Calls each version of a contract with a client that was generated from the other version. */
@SuppressWarnings("SameNameButDifferent")
class ContractEvolutionTest {
  sealed interface Old {
    record Save(Item item, ActorRef<Item> replyTo) implements Old {}

    record Item(String name, int removed, long price, Size size, Discount discount) {}

    enum Size {
      SMALL,
      LARGE
    }

    sealed interface Discount {}

    record Percent(int rate) implements Discount {}
  }

  /** Reorders, adds and removes components, constants and members, and renames a record. */
  sealed interface New {
    record Save(Product item, ActorRef<Product> replyTo) implements New {}

    @JsonIgnoreProperties("removed")
    record Product(
        List<String> tags,
        Discount discount,
        Size size,
        Optional<Long> price,
        int stock,
        String name) {}

    enum Size {
      TINY,
      LARGE,
      SMALL
    }

    sealed interface Discount {}

    record Free() implements Discount {}

    record Percent(int rate) implements Discount {}
  }

  private final SchemaClient<Old> old = SchemaClient.of("items", Old.class);
  private final SchemaClient<New> current = SchemaClient.of("items", New.class);

  @Test
  void oldClientCallsNewServer() {
    byte[] request =
        old.encode(
            "Save",
            "item { name: 'tea' removed: 1 price: 5 size: SIZE_SMALL discount { percent { rate: 9 }"
                + " } }");

    New.Product product = ((New.Save) current.decode("Save", request)).item();
    DynamicMessage reply = old.parseReply("Save", current.method("Save").encodeReply(product, 0));

    assertThat(product)
        .isEqualTo(
            new New.Product(
                List.of(), new New.Percent(9), New.Size.SMALL, Optional.of(5L), 0, "tea"));
    assertThat(SchemaClient.text(reply))
        .contains("name: \"tea\"", "price: 5", "size: SIZE_SMALL", "percent { rate: 9 }");
  }

  @Test
  void newClientCallsOldServer() {
    byte[] request =
        current.encode(
            "Save", "item { name: 'tea' stock: 0 size: SIZE_LARGE discount { percent {} } }");

    Old.Item item = ((Old.Save) old.decode("Save", request)).item();
    DynamicMessage reply = current.parseReply("Save", old.method("Save").encodeReply(item, 0));

    assertThat(item).isEqualTo(new Old.Item("tea", 0, 0, Old.Size.LARGE, new Old.Percent(0)));
    assertThat(SchemaClient.text(reply))
        .contains("name: \"tea\"", "size: SIZE_LARGE", "percent { }");
  }

  @Test
  void oldServerRejectsAValueOfANewField() {
    byte[] request = current.encode("Save", "item { stock: 3 }");

    assertThatThrownBy(() -> old.decode("Save", request))
        .hasMessageStartingWith("item: unknown field number " + FieldNumbers.of("stock"));
  }

  @Test
  void oldServerRejectsNewConstantsAndMembers() {
    byte[] constant = current.encode("Save", "item { size: SIZE_TINY discount { percent {} } }");
    byte[] member = current.encode("Save", "item { size: SIZE_LARGE discount { free {} } }");

    assertThatThrownBy(() -> old.decode("Save", constant))
        .hasMessageStartingWith("item.size: expected one of [SIZE_SMALL, SIZE_LARGE]");
    assertThatThrownBy(() -> old.decode("Save", member))
        .hasMessageStartingWith("item.discount: expected one of [percent]");
  }
}
