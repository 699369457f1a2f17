package io.actormesh.benchmarks.keyed;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A TCP proxy on the loopback interface that delays each direction without limiting its rate. */
record DelayProxy(ServerSocket listener, int target, long oneWayNanos) {

  /** Starts a proxy that runs until the JVM exits, and returns its port. */
  static int start(int target, Duration roundTrip) throws IOException {
    var proxy =
        new DelayProxy(
            new ServerSocket(0, 50, InetAddress.getLoopbackAddress()),
            target,
            roundTrip.toNanos() / 2);
    new Thread(new FutureTask<>(proxy::accept)).start();
    return proxy.listener.getLocalPort();
  }

  private boolean accept() throws IOException {
    while (true) {
      Socket client = listener.accept();
      try {
        Socket server = new Socket(listener.getInetAddress(), target);
        new Thread(new FutureTask<>(() -> copy(client, server))).start();
        new Thread(new FutureTask<>(() -> copy(server, client))).start();
      } catch (ConnectException notListeningYet) {
        client.close();
      }
    }
  }

  private boolean copy(Socket from, Socket to) throws IOException {
    ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    try (to) {
      to.setTcpNoDelay(true);
      byte[] buffer = new byte[65_536];
      for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
        byte[] chunk = Arrays.copyOf(buffer, count);
        var unused =
            writer.schedule(
                () -> {
                  to.getOutputStream().write(chunk);
                  return true;
                },
                oneWayNanos,
                TimeUnit.NANOSECONDS);
      }
      return true;
    } finally {
      writer.shutdownNow();
    }
  }
}
