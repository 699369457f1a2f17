package io.actormesh.samples.storefront;

/** Words the reason why an {@link OrderPlacement} has refused an order. */
final class Reasons {

  private Reasons() {}

  /**
   * Returns the message for the customer.
   *
   * @param reason the workflow's reason, which starts with the name of the step that has failed
   */
  static String forCustomer(String reason) {
    return reason
        .replaceFirst("^(select-warehouse|reserve): ", "Failed to reserve the items: ")
        .replaceFirst("^price: ", "Failed to calculate the price: ");
  }
}
