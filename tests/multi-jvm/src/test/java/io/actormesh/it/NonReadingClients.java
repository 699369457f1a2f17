package io.actormesh.it;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** A group of connections to one port that send the given data and do not read the replies. */
final class NonReadingClients implements AutoCloseable {

  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(2);

  private final List<SocketChannel> sockets = new ArrayList<>();

  NonReadingClients(int port, int connections) throws IOException {
    for (int i = 0; i < connections; i++) {
      SocketChannel socket = SocketChannel.open();
      sockets.add(socket);
      // A small receive buffer makes unread responses accumulate in the node rather than in the
      // kernel.
      socket.setOption(StandardSocketOptions.SO_RCVBUF, 4096);
      socket
          .socket()
          .connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 30_000);
      socket.configureBlocking(false);
    }
  }

  void send(String text) {
    send(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  /**
   * Sends the bytes on every connection. Returns when each connection has sent them all, has been
   * reset or has stalled.
   */
  void send(byte[] bytes) {
    Map<SocketChannel, ByteBuffer> unsent = new LinkedHashMap<>();
    sockets.forEach(socket -> unsent.put(socket, ByteBuffer.wrap(bytes)));
    long lastProgressNanos = System.nanoTime();
    while (!unsent.isEmpty() && System.nanoTime() - lastProgressNanos < STALL_TIMEOUT.toNanos()) {
      long written = 0;
      for (var entry : unsent.entrySet()) {
        written += writeSome(entry.getKey(), entry.getValue());
      }
      unsent.values().removeIf(remaining -> !remaining.hasRemaining());
      if (written > 0) {
        lastProgressNanos = System.nanoTime();
      } else {
        LockSupport.parkNanos(1_000_000);
      }
    }
  }

  /** Waits until the server has responded on every connection, and reads one byte of each. */
  void awaitResponses(Duration timeout) {
    List<SocketChannel> waiting = new ArrayList<>(sockets);
    await()
        .atMost(timeout)
        .until(
            () -> {
              waiting.removeIf(NonReadingClients::hasResponse);
              return waiting.isEmpty();
            });
  }

  private static boolean hasResponse(SocketChannel socket) {
    try {
      return socket.read(ByteBuffer.allocate(1)) != 0;
    } catch (IOException reset) {
      return true;
    }
  }

  private static int writeSome(SocketChannel socket, ByteBuffer remaining) {
    try {
      int written =
          socket.write(
              remaining.slice(remaining.position(), Math.min(remaining.remaining(), 1 << 16)));
      remaining.position(remaining.position() + written);
      return written;
    } catch (IOException reset) {
      remaining.position(remaining.limit());
      return 0;
    }
  }

  @Override
  public void close() throws IOException {
    for (SocketChannel socket : sockets) {
      socket.setOption(StandardSocketOptions.SO_LINGER, 0);
      socket.close();
    }
  }
}
