package io.actormesh.membership.formation;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A test of whether a node's cluster port refuses connections, which suggests a dead process. */
public final class PortProbe {

  private static final int TIMEOUT_MILLIS = 1_000;

  /** Probes use their own threads, because the application can exhaust the blocking dispatcher. */
  private static final Executor THREADS =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          3,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          task -> {
            Thread thread = new Thread(task, "actormesh-port-probe");
            thread.setDaemon(true);
            return thread;
          });

  private PortProbe() {}

  /** Returns whether {@code host:port} refuses a connection within one second. */
  public static CompletionStage<Boolean> isRefused(String hostPort) {
    return CompletableFuture.supplyAsync(() -> connectIsRefused(hostPort), THREADS);
  }

  private static boolean connectIsRefused(String hostPort) {
    HostPort address = HostPort.parse("member address", hostPort);
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MILLIS);
      return false;
    } catch (IOException e) {
      return e instanceof ConnectException;
    }
  }
}
