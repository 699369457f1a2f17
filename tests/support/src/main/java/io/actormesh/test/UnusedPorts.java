package io.actormesh.test;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Allocates ports for tests that need a port number in advance or a port that stays closed. An
 * ephemeral port obtained by binding to port 0 is unsuitable: once it is closed, the operating
 * system may assign it to the tests of another module that run concurrently.
 */
public final class UnusedPorts {

  /**
   * The first port of the range. The range lies below the ephemeral ports, the ports of the test
   * kit and the default ports of the mesh.
   */
  private static final int FIRST = 2_000;

  private static final int COUNT = 5_000;

  /** The random start avoids the ports that the previous JVM has just used. */
  private static final AtomicInteger NEXT =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

  /**
   * A lock on the byte at a port's number reserves the port until this JVM ends. Without it,
   * another JVM would find the port free while a test restarts its server.
   */
  private static final FileChannel RESERVATIONS = openReservations();

  private UnusedPorts() {}

  private static FileChannel openReservations() {
    String name = "actormesh-test-ports-" + System.getProperty("user.name");
    try {
      return FileChannel.open(Path.of(System.getProperty("java.io.tmpdir"), name), CREATE, WRITE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a port that is free on the loopback address, and that no other test has reserved. */
  public static int next() {
    for (int attempt = 0; attempt < COUNT; attempt++) {
      int port = FIRST + NEXT.getAndIncrement() % COUNT;
      if (reserve(port) && isFree(port)) {
        return port;
      }
    }
    throw new IllegalStateException(
        "No free port in the range " + FIRST + " to " + (FIRST + COUNT));
  }

  /** Reserves a port, and returns false if this or another JVM has already done so. */
  static boolean reserve(int port) {
    try {
      return RESERVATIONS.tryLock(port, 1, false) != null;
    } catch (OverlappingFileLockException e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether a server can bind to the given port on the loopback address. */
  public static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }
}
