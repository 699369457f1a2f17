package io.actormesh.benchmarks.overload;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A non-blocking HTTP/1.1 keep-alive connection that carries one request at a time. */
public final class KeepAliveConnection {

  private static final Pattern LENGTH =
      Pattern.compile("\r\ncontent-length: *(\\d+)", Pattern.CASE_INSENSITIVE);

  private final SocketChannel channel;
  private final SelectionKey key;
  private final ByteBuffer response = ByteBuffer.allocate(8192);
  private ByteBuffer unsent = ByteBuffer.allocate(0);
  private long dueNanos;
  private boolean closing;

  public KeepAliveConnection(int port, Selector selector) throws IOException {
    channel = SocketChannel.open();
    channel.configureBlocking(false);
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    boolean connected =
        channel.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    int ready = connected ? SelectionKey.OP_READ : SelectionKey.OP_CONNECT;
    key = channel.register(selector, ready, this);
  }

  /** Returns the scheduled send time of the current request. */
  public long dueNanos() {
    return dueNanos;
  }

  /** Returns whether the server closes the connection after its last response. */
  public boolean isClosing() {
    return closing;
  }

  public void send(byte[] request, long due) throws IOException {
    dueNanos = due;
    response.clear();
    unsent = ByteBuffer.wrap(request);
    if (channel.isConnected()) {
      write();
    }
  }

  /**
   * Handles a selector event. Returns the status code once the response is complete, and 0 until
   * then.
   */
  public int onSelected() throws IOException {
    if (key.isConnectable() && channel.finishConnect()) {
      write();
    } else if (key.isReadable() && channel.read(response) < 0) {
      throw new IOException("Connection closed by the server");
    }
    return status();
  }

  private void write() throws IOException {
    channel.write(unsent);
    key.interestOps(unsent.hasRemaining() ? SelectionKey.OP_WRITE : SelectionKey.OP_READ);
  }

  private int status() {
    String text = new String(response.array(), 0, response.position(), StandardCharsets.ISO_8859_1);
    int headersEnd = text.indexOf("\r\n\r\n");
    if (headersEnd < 0) {
      return 0;
    }
    Matcher length = LENGTH.matcher(text);
    boolean complete =
        length.find()
            ? text.length() >= headersEnd + 4 + Integer.parseInt(length.group(1))
            : !text.contains("chunked\r\n") || text.endsWith("\r\n0\r\n\r\n");
    closing = complete && text.contains("\r\nConnection: close\r\n");
    return complete ? Integer.parseInt(text.substring(9, 12)) : 0;
  }

  public void close() {
    try {
      channel.close();
    } catch (IOException ignored) {
      // The socket is released even if closing it fails.
    }
  }
}
