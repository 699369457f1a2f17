package io.actormesh.state.row;

import java.util.function.Supplier;
import scala.util.control.NonFatal;

/** Runs the application's serializers, constructors and event adapters for the plugins. */
public final class Conversions {

  private Conversions() {}

  /**
   * Runs a conversion, and wraps any error in an exception that fails only the value's entity. In a
   * Scala future or in a plugin's actor, the error would terminate the actor system.
   *
   * @throws IllegalArgumentException if the conversion throws an error. {@code DatabaseBreaker}
   *     does not count this type as an outage
   */
  public static <T> T run(Supplier<T> conversion) {
    try {
      return conversion.get();
    } catch (Throwable thrown) {
      if (thrown instanceof Exception && NonFatal.apply(thrown)) {
        throw thrown;
      }
      throw new IllegalArgumentException("Failed to convert a stored value: " + thrown, thrown);
    }
  }
}
