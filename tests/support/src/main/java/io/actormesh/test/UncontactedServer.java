package io.actormesh.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** A listener on the loopback interface that fails the test on close if anything has connected. */
public final class UncontactedServer implements AutoCloseable {

  private final ServerSocketChannel listener;

  /** Listens on an ephemeral port. */
  public UncontactedServer() {
    try {
      listener =
          ServerSocketChannel.open()
              .bind(new InetSocketAddress(InetAddress.getAllByName("127.0.0.1")[0], 0));
      listener.configureBlocking(false);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the address as {@code host:port}. */
  public String address() {
    return "127.0.0.1:" + listener.socket().getLocalPort();
  }

  @Override
  public void close() throws IOException {
    // A connection stays in the backlog even if its client has exited.
    try (listener;
        SocketChannel connection = listener.accept()) {
      if (connection != null) {
        throw new AssertionError("Unexpected connection to " + address());
      }
    }
  }
}
