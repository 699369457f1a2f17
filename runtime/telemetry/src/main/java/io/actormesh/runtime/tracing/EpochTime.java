package io.actormesh.runtime.tracing;

import io.opentelemetry.sdk.common.Clock;

/** Provides wall-clock timestamps for spans, in nanoseconds since the epoch. */
final class EpochTime {

  private EpochTime() {}

  static long nanosAgo(long nanos) {
    return Clock.getDefault().now() - nanos;
  }
}
