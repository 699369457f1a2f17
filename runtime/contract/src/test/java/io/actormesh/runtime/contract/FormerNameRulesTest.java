package io.actormesh.runtime.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FormerNameRulesTest {
  record Reused(@FormerName("qty") int count, int qty) {}

  record Swapped(@FormerName("fee") int qty, @FormerName("qty") int fee) {}

  record Split(@FormerName("amount") int net, @FormerName("amount") int tax) {}

  enum Kind {
    @FormerName("CARD")
    DEBIT,
    CARD
  }

  record Totals(Map<Kind, Long> byKind) {}

  sealed interface Event {}

  @FormerName("Credited")
  record Funded(long cents) implements Event {}

  record Credited(long cents) implements Event {}

  @FormerName({"basket/Item", "cart/Item"})
  record Item(@FormerName({"qty", "count"}) int count) {}

  private static void assertRejected(List<Class<?>> stored, String... parts) {
    assertThatThrownBy(() -> StoredType.of("cart", stored))
        .isInstanceOf(ContractException.class)
        .hasMessageContainingAll(parts);
  }

  @Test
  void fieldCannotHaveTheFormerNameOfAnother() {
    assertRejected(
        List.of(Reused.class),
        "count has the @FormerName 'qty'",
        "give qty a name that no release has used");
    assertRejected(List.of(Swapped.class), "read as qty", "read as fee");
    assertRejected(List.of(Split.class), "tax has", "read as net", "only one of them");
  }

  @Test
  void constantCannotHaveTheFormerNameOfAnother() {
    assertRejected(List.of(Totals.class), "DEBIT has the @FormerName 'CARD'");
  }

  @Test
  void typeCannotHaveTheFormerNameOfAnother() {
    assertRejected(List.of(Event.class), "Funded has", "read as Credited");
    assertRejected(List.of(Funded.class, Credited.class), "Funded has", "read as Credited");
  }

  @Test
  void messagesFollowTheSameRules() {
    assertThatThrownBy(() -> ServiceContract.of("cart", Reused.class))
        .hasMessageContaining("count has the @FormerName 'qty'");
    assertThatThrownBy(() -> ServiceContract.of("cart", Event.class))
        .hasMessageContainingAll("Funded has", "read as Credited");
  }

  @Test
  void elementCanListItsOwnName() {
    assertThat(StoredType.of("cart", List.of(Item.class))).hasSize(1);
  }
}
