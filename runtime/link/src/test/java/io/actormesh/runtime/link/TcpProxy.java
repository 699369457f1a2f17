package io.actormesh.runtime.link;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/**
 * A TCP proxy between a caller and a node that can reset connections, or delay or suspend
 * forwarding.
 */
final class TcpProxy implements AutoCloseable {

  private final ServerSocket serverSocket;
  private final int targetPort;
  private final long oneWayNanos;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final Semaphore forwardingGate = new Semaphore(1);
  private boolean blackHole;

  TcpProxy(int targetPort) {
    this(targetPort, Duration.ZERO);
  }

  /** Creates a proxy that adds a round-trip time to the TCP handshake and to all data. */
  TcpProxy(int targetPort, Duration roundTrip) {
    this.oneWayNanos = roundTrip.toNanos() / 2;
    this.targetPort = targetPort;
    try {
      serverSocket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException cause) {
      throw new UncheckedIOException(cause);
    }
    start("accept", this::accept);
  }

  int port() {
    return serverSocket.getLocalPort();
  }

  /** Resets every connection. */
  void breakConnections() {
    sockets.forEach(TcpProxy::reset);
    sockets.clear();
  }

  /** Suspends or resumes forwarding. The connections remain open. */
  synchronized void blackHole(boolean enabled) {
    if (enabled && !blackHole) {
      forwardingGate.acquireUninterruptibly();
    } else if (!enabled && blackHole) {
      forwardingGate.release();
    }
    blackHole = enabled;
  }

  @Override
  public void close() {
    blackHole(false);
    try {
      serverSocket.close();
    } catch (IOException cause) {
      throw new UncheckedIOException(cause);
    }
    breakConnections();
  }

  private void accept() throws IOException {
    while (true) {
      Socket caller = serverSocket.accept();
      delay(2 * oneWayNanos);
      Socket node = new Socket(InetAddress.getLoopbackAddress(), targetPort);
      sockets.add(caller);
      sockets.add(node);
      start("there", () -> forward(caller, node));
      start("back", () -> forward(node, caller));
    }
  }

  private void forward(Socket from, Socket to) throws IOException {
    byte[] buffer = new byte[64 * 1024];
    try (from;
        to) {
      int count = from.getInputStream().read(buffer);
      while (count > 0) {
        delay(oneWayNanos);
        forwardingGate.acquireUninterruptibly();
        forwardingGate.release();
        to.getOutputStream().write(buffer, 0, count);
        count = from.getInputStream().read(buffer);
      }
    }
  }

  private static void delay(long nanos) {
    long end = System.nanoTime() + nanos;
    for (long remaining = nanos; remaining > 0; remaining = end - System.nanoTime()) {
      LockSupport.parkNanos(remaining);
    }
  }

  private static void reset(Socket socket) {
    try {
      socket.setSoLinger(true, 0);
      socket.close();
    } catch (IOException ignored) {
      // The socket is already closed.
    }
  }

  private static void start(String name, Work work) {
    Thread thread =
        new Thread(
            () -> {
              try {
                work.run();
              } catch (IOException ignored) {
                // Broken connections are expected in the tests that use this proxy.
              }
            },
            "proxy-" + name);
    thread.setDaemon(true);
    thread.start();
  }

  @FunctionalInterface
  private interface Work {
    void run() throws IOException;
  }
}
