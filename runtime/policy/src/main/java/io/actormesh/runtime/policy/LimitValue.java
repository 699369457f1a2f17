package io.actormesh.runtime.policy;

import io.actormesh.runtime.memory.DefaultLimits;

/**
 * The value of a limit setting.
 *
 * @param auto whether the setting is {@code auto}, so that the node has derived the amount
 */
record LimitValue(long amount, boolean auto) {

  /** Returns the configured amount, or the derived one if it is {@link DefaultLimits#AUTO}. */
  static LimitValue of(long configured, long derived) {
    boolean auto = configured == DefaultLimits.AUTO;
    return new LimitValue(auto ? derived : configured, auto);
  }

  int count() {
    return Math.toIntExact(amount);
  }
}
