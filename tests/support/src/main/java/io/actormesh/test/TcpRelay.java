package io.actormesh.test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A TCP relay on the loopback interface that delays data, or loses its connections without closing
 * them.
 */
public final class TcpRelay implements AutoCloseable {

  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final Set<Socket> silent = ConcurrentHashMap.newKeySet();
  private final long delayNanos;

  public TcpRelay(int targetPort, Duration roundTrip) throws IOException {
    this.delayNanos = roundTrip.toNanos() / 2;
    var unused = threads.submit(() -> accept(targetPort));
  }

  public int port() {
    return server.getLocalPort();
  }

  /** Discards all further data of the open connections. New connections work. */
  public void silenceOpenConnections() {
    silent.addAll(sockets);
  }

  private boolean accept(int targetPort) throws IOException {
    while (!server.isClosed()) {
      Socket client = server.accept();
      sockets.add(client);
      var unused =
          threads.submit(
              () -> {
                Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort);
                sockets.add(target);
                var unusedBack = threads.submit(() -> forward(target, client));
                return forward(client, target);
              });
    }
    return true;
  }

  private boolean forward(Socket from, Socket to) throws IOException {
    ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    try {
      to.setTcpNoDelay(true);
      byte[] buffer = new byte[256 * 1024];
      int count;
      do {
        count = from.getInputStream().read(buffer);
        byte[] data = Arrays.copyOf(buffer, Math.max(0, count));
        if (!silent.contains(from)) {
          var unused = writer.schedule(() -> write(to, data), delayNanos, TimeUnit.NANOSECONDS);
        }
      } while (count > 0);
      return true;
    } finally {
      writer.shutdown();
    }
  }

  private static boolean write(Socket to, byte[] data) throws IOException {
    if (data.length == 0) {
      to.shutdownOutput();
    } else {
      to.getOutputStream().write(data);
    }
    return true;
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
    threads.shutdownNow();
  }
}
