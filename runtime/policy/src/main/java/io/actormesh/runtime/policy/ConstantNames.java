package io.actormesh.runtime.policy;

import java.util.Locale;

/** Writes enum constants as configuration values. */
final class ConstantNames {

  private ConstantNames() {}

  /**
   * Returns the configuration value of a constant, such as {@code least-request} for {@code
   * LEAST_REQUEST}.
   */
  static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
