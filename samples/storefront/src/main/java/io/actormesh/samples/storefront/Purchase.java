package io.actormesh.samples.storefront;

import java.util.List;
import java.util.Optional;

/**
 * The stored state of an {@link OrderPlacement}.
 *
 * @param region the value of the request's {@code X-Warehouse} header, which limits the warehouses
 *     that may supply the items
 * @param session the token of the session that is bound to the warehouse, or an empty string until
 *     a warehouse is selected
 * @param warehouse the warehouse that supplies the items, or an empty string until they are
 *     reserved
 * @param cents the total price, or 0 until it is calculated
 */
public record Purchase(
    List<Line> lines,
    Optional<String> customer,
    Optional<String> region,
    String session,
    String warehouse,
    long cents) {

  static Purchase of(List<Line> lines, Optional<String> customer, Optional<String> region) {
    return new Purchase(lines, customer, region, "", "", 0);
  }

  Purchase withSession(String session) {
    return new Purchase(lines, customer, region, session, warehouse, cents);
  }

  Purchase withWarehouse(String warehouse) {
    return new Purchase(lines, customer, region, session, warehouse, cents);
  }

  Purchase withCents(long cents) {
    return new Purchase(lines, customer, region, session, warehouse, cents);
  }
}
