package io.actormesh.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.demo.Outcome.Kind;
import io.actormesh.demo.ShopRequest.Order;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AuditTest {

  private static final Ledger EMPTY = new Ledger("north", Map.of(), Map.of());
  private static final Ledger TAKEN = new Ledger("north", Map.of("order-1", 2), Map.of());
  private static final Ledger TAKEN_AND_RETURNED =
      new Ledger("north", Map.of("order-1", 2), Map.of("order-1", 2));

  @Test
  void placedOrderMustBeTakenFromWarehouseOnReceipt() {
    assertThat(mismatches(placedAt("north"), TAKEN)).isEmpty();
    assertThat(mismatches(placedAt("north"), EMPTY)).hasSize(1);
    assertThat(mismatches(placedAt("north"), TAKEN_AND_RETURNED)).hasSize(1);
  }

  @Test
  void orderMustNotBeTakenTwice() {
    Ledger south = new Ledger("south", Map.of("order-1", 2), Map.of());

    assertThat(Audit.of(List.of(placedAt("north")), List.of(TAKEN, south), Set.of()).mismatches())
        .isNotEmpty();
  }

  @Test
  void orderPlacedAtClosedWarehouseMustNotAppearInOtherLedgers() {
    assertThat(Audit.of(List.of(placedAt("south")), List.of(EMPTY), Set.of("south")).mismatches())
        .isEmpty();
    assertThat(Audit.of(List.of(placedAt("south")), List.of(TAKEN), Set.of("south")).mismatches())
        .hasSize(1);
  }

  @Test
  void rejectedOrderMustBeReturnedToStock() {
    Outcome rejected = outcome(Kind.REJECTED, "", "");

    assertThat(mismatches(rejected, TAKEN_AND_RETURNED)).isEmpty();
    assertThat(mismatches(rejected, TAKEN)).hasSize(1);
  }

  @Test
  void unstartedOrderMustNotAppearInLedger() {
    Outcome notStarted = outcome(Kind.FAILED, "MESH-DRAINING", "no");

    assertThat(mismatches(notStarted, EMPTY)).isEmpty();
    assertThat(mismatches(notStarted, TAKEN)).hasSize(1);
  }

  @Test
  void orderWithUnknownOutcomeIsCountedButIsNotAMismatch() {
    Outcome unknown = outcome(Kind.LOST, "connection lost", "");

    Audit fulfilled = Audit.of(List.of(unknown), List.of(TAKEN), Set.of());
    Audit unfulfilled = Audit.of(List.of(unknown), List.of(EMPTY), Set.of());

    assertThat(fulfilled.mismatches()).isEmpty();
    assertThat(fulfilled.unknownFulfilled()).isEqualTo(1);
    assertThat(fulfilled.unitsSold()).isEqualTo(2);
    assertThat(unfulfilled.unknownFulfilled()).isZero();
    assertThat(unfulfilled.unitsUnverified()).isEqualTo(2);
  }

  private static List<String> mismatches(Outcome outcome, Ledger ledger) {
    return Audit.of(List.of(outcome), List.of(ledger), Set.of()).mismatches();
  }

  private static Outcome placedAt(String warehouse) {
    return outcome(Kind.SUCCEEDED, warehouse, "");
  }

  private static Outcome outcome(Kind kind, String code, String started) {
    Order order = new Order("order-1", 2, kind == Kind.REJECTED);
    return new Outcome(0, "n1", "checkout/place-order", order, 0, 1, kind, code, started, "");
  }
}
