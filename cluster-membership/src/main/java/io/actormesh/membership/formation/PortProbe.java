package io.actormesh.membership.formation;

import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.time.Threads;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Tests of whether a port accepts connections. A refusal suggests a dead process. */
public final class PortProbe {

  private static final int TIMEOUT_MILLIS = 1_000;

  /** The timeout that allows for one lost packet, which TCP retransmits after a second. */
  private static final int OPEN_TIMEOUT_MILLIS = 2_000;

  /** Probes use their own threads, because the application can exhaust the blocking dispatcher. */
  private static final Executor THREADS =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          3,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Threads.daemonFactory("actormesh-port-probe"));

  private PortProbe() {}

  /** Returns whether {@code host:port} refuses a connection within one second. */
  public static CompletionStage<Boolean> isRefused(String hostPort) {
    return CompletableFuture.supplyAsync(
        () ->
            connect(hostPort, TIMEOUT_MILLIS)
                .filter(ConnectException.class::isInstance)
                .isPresent(),
        THREADS);
  }

  /** Returns whether {@code host:port} accepts a connection within two seconds. */
  static CompletionStage<Boolean> isOpen(String hostPort) {
    return CompletableFuture.supplyAsync(
        () -> connect(hostPort, OPEN_TIMEOUT_MILLIS).isEmpty(), THREADS);
  }

  /** Returns the failure of a connection attempt. */
  private static Optional<IOException> connect(String hostPort, int timeoutMillis) {
    HostPort address = HostPort.parse("member address", hostPort);
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(address.host(), address.port()), timeoutMillis);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(e);
    }
  }
}
