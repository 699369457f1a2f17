package io.actormesh.samples.storefront;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ContractsTest {

  @Test
  void onlyRepeatableOperationsAreDeclaredIdempotent() {
    assertThat(operations(true))
        .containsExactlyInAnyOrder(
            "carts/show",
            "carts/put",
            "catalog/find",
            "catalog/browse",
            "catalog/installment",
            "checkout/place-order",
            "inventory/select",
            "inventory/level",
            "inventory/audit",
            "pricing/quote",
            "loyalty/show",
            "customer-orders/list-orders",
            "orders/follow",
            "orders/report");
    assertThat(operations(false))
        .containsExactlyInAnyOrder(
            "inventory/reserve",
            "inventory/put-back",
            "wrapping/wrap",
            "loyalty/credit",
            "loyalty/redeem",
            "carts/expire");
  }

  private static Stream<String> operations(boolean idempotent) {
    return Stream.of(
            Carts.CONTRACT,
            Catalog.CONTRACT,
            Inventory.CONTRACT,
            Pricing.CONTRACT,
            Orders.CONTRACT,
            Loyalty.CONTRACT,
            CustomerOrders.CONTRACT,
            Wrapping.CONTRACT,
            Checkout.CONTRACT)
        .flatMap(contract -> operations(contract, idempotent));
  }

  private static <C> Stream<String> operations(ServiceContract<C> contract, boolean idempotent) {
    return contract.operations().stream()
        .filter(operation -> operation.idempotent() == idempotent)
        .map(Operation::name)
        .map(name -> contract.name() + "/" + name);
  }
}
