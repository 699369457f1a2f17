package io.actormesh.runtime.external.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import java.util.concurrent.TimeUnit;

/** The idle timeout of HTTP/1.1 connections. */
final class KeepAlive {

  static final long DEFAULT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final AsciiString HEADER = AsciiString.cached("keep-alive");
  private static final String TIMEOUT = "timeout=";

  private KeepAlive() {}

  /**
   * Returns half of the timeout that the server announces in {@code Keep-Alive}, so that the client
   * closes the connection first. The maximum and the default are 30 seconds.
   */
  static long idleTimeoutNanos(HttpHeaders response) {
    String value = response.get(HEADER);
    int start = value == null ? -1 : value.indexOf(TIMEOUT);
    if (value == null || start < 0) {
      return DEFAULT_TIMEOUT_NANOS;
    }
    long seconds = 0;
    for (int i = start + TIMEOUT.length(); i < value.length() && seconds < 1000; i++) {
      int digit = Character.digit(value.charAt(i), 10);
      if (digit < 0) {
        break;
      }
      seconds = seconds * 10 + digit;
    }
    return seconds == 0
        ? DEFAULT_TIMEOUT_NANOS
        : Math.min(DEFAULT_TIMEOUT_NANOS, TimeUnit.SECONDS.toNanos(seconds) / 2);
  }
}
