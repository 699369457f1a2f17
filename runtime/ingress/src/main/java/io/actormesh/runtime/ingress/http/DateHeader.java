package io.actormesh.runtime.ingress.http;

import io.netty.handler.codec.DateFormatter;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;

/**
 * Formats the {@code Date} response header, and caches the value for the current second.
 * Thread-safe.
 */
public final class DateHeader {

  private record Second(long number, String text) {}

  private final InstantSource clock;
  private volatile Second latest = new Second(Long.MIN_VALUE, "");

  public DateHeader(InstantSource clock) {
    this.clock = clock;
  }

  String now() {
    long second = Math.floorDiv(clock.millis(), 1000L);
    Second cached = latest;
    if (cached.number() != second) {
      cached = new Second(second, DateFormatter.format(Date.from(Instant.ofEpochSecond(second))));
      latest = cached;
    }
    return cached.text();
  }
}
