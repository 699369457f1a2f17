package io.actormesh.samples.storefront;

/** The syntax of customer names. */
final class Customers {

  private Customers() {}

  /** Rejects an invalid name before it is stored in an event, where it would fail the consumers. */
  static void checkName(String name) {
    if (!name.matches("[\\w.@-]{1,64}")) {
      throw new IllegalArgumentException(
          "customer: '" + name + "' (expected: 1 to 64 characters from A-Z, a-z, 0-9 and _.@-)");
    }
  }
}
