package io.actormesh.test;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * Checks the programs and system features that a test needs. A missing prerequisite skips the test
 * on a developer's machine. In CI it fails the test, because a skipped test would go unnoticed.
 */
public final class Prerequisites {

  /** The prefix of the output lines that {@code ./test} collects for its summary. */
  private static final String PREFIX = "Missing prerequisite: ";

  private Prerequisites() {}

  /**
   * Skips or fails the calling test if a prerequisite is not available.
   *
   * @param name a noun phrase that completes the sentence "These tests need ..."
   */
  public static void require(boolean available, String name) {
    if (!available) {
      System.out.println(PREFIX + name);
      onMissing(name, System.getenv().getOrDefault("CI", ""));
    }
  }

  /**
   * Skips the calling test, also in CI. Use it only for a kernel feature or a privilege, which no
   * installation can provide.
   *
   * @param name a noun phrase that completes the sentence "These tests need ..."
   */
  public static void skipWithout(String name) {
    System.out.println(PREFIX + name);
    abort(PREFIX + name);
  }

  static void onMissing(String name, String ciVariable) {
    if (ciVariable.matches("|false|0")) {
      abort(PREFIX + name);
    }
    fail(PREFIX + name + ". Provide it, or unset the variable CI to skip the tests that need it.");
  }

  /** Requires the whole range 127.0.0.0/8. By default, macOS has only 127.0.0.1. */
  public static void requireLoopbackRange() {
    require(canBind("127.0.0.2") && canBind("127.0.0.254"), "the loopback addresses 127.0.0.x");
  }

  /** Requires the only platform for which the build downloads the given program. */
  public static void requireLinuxOnAmd64(String program) {
    require(
        "Linux".equals(System.getProperty("os.name"))
            && "amd64".equals(System.getProperty("os.arch")),
        program + ", which the build downloads only for x86-64 Linux");
  }

  private static boolean canBind(String address) {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(address))) {
      return socket.isBound();
    } catch (IOException unavailable) {
      return false;
    }
  }
}
