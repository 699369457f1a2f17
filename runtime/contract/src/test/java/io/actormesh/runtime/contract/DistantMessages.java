package io.actormesh.runtime.contract;

/**
 * Subtypes that {@link OpenProtocolTest} cannot discover, because they are in another top-level
 * class.
 */
final class DistantMessages {

  record Renew(String title) implements OpenProtocolTest.Command {}

  record Implemented() implements OpenProtocolTest.Unimplemented {}

  private DistantMessages() {}
}
