package io.actormesh.runtime.ingress;

import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Callable;

/**
 * An HTTP/1.x test client that writes the given bytes to a socket unchanged, even if they are
 * malformed.
 */
public final class RawHttp implements AutoCloseable {

  private final Socket socket;

  public RawHttp(int port) throws IOException {
    this(new Socket(InetAddress.getLoopbackAddress(), port));
  }

  /** Creates a client that uses an already connected socket. */
  public RawHttp(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout(20_000);
    socket.setTcpNoDelay(true);
  }

  /**
   * Creates a client with the given receive buffer size, which limits the unread bytes that the
   * kernel buffers.
   */
  public RawHttp(int port, int receiveBuffer) throws IOException {
    socket = new Socket();
    socket.setReceiveBufferSize(receiveBuffer);
    socket.setSoTimeout(20_000);
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
  }

  /** Joins a request line and header lines with CRLF, and appends the empty line that ends them. */
  public static String head(String... lines) {
    return String.join("\r\n", lines) + "\r\n\r\n";
  }

  @CanIgnoreReturnValue
  public RawHttp send(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
    socket.getOutputStream().flush();
    return this;
  }

  @CanIgnoreReturnValue
  public RawHttp send(String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    socket.getOutputStream().flush();
    return this;
  }

  /** Sends the bytes every 100 ms until the condition is true or a write fails. */
  void sendUntil(Callable<Boolean> condition, byte[] bytes) {
    await()
        .atMost(Duration.ofSeconds(20))
        .pollInterval(Duration.ofMillis(100))
        .until(
            () -> {
              try {
                send(bytes);
              } catch (IOException closed) {
                return true;
              }
              return condition.call();
            });
  }

  /** Reads one response. The body is read only if the response has a Content-Length header. */
  public String response() throws IOException {
    String head = head();
    int length = contentLength(head);
    byte[] body = socket.getInputStream().readNBytes(length);
    return head + new String(body, StandardCharsets.UTF_8);
  }

  /** Reads the status line and headers of a response, including the empty line that ends them. */
  @CanIgnoreReturnValue
  public String head() throws IOException {
    ByteArrayOutputStream head = new ByteArrayOutputStream();
    InputStream in = socket.getInputStream();
    while (!head.toString(StandardCharsets.ISO_8859_1).endsWith("\r\n\r\n")) {
      int next = in.read();
      if (next < 0) {
        throw new IOException(
            "Connection closed after receiving: " + head.toString(StandardCharsets.ISO_8859_1));
      }
      head.write(next);
    }
    return head.toString(StandardCharsets.ISO_8859_1);
  }

  /** Returns all data received until the peer closes or resets the connection. */
  String readRemaining() throws IOException {
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    try {
      for (int next = socket.getInputStream().read(); next >= 0; ) {
        received.write(next);
        next = socket.getInputStream().read();
      }
    } catch (SocketException reset) {
      // Return the data that arrived before the reset.
    }
    return received.toString(StandardCharsets.UTF_8);
  }

  /**
   * Returns all data received until the peer closes the connection, followed by {@code (reset)} if
   * the peer reset it. Fails the test if the read times out.
   */
  public String readUntilClosed() {
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    byte[] buffer = new byte[16 * 1024];
    try {
      for (int n = read(buffer); n >= 0; n = read(buffer)) {
        received.write(buffer, 0, n);
      }
    } catch (SocketTimeoutException timeout) {
      throw new AssertionError("Connection still open after receiving: " + received, timeout);
    } catch (IOException reset) {
      received.writeBytes("(reset)".getBytes(StandardCharsets.UTF_8));
    }
    return received.toString(StandardCharsets.UTF_8);
  }

  /** Shuts down the output side of the connection. The input side stays open. */
  @CanIgnoreReturnValue
  RawHttp halfClose() throws IOException {
    socket.shutdownOutput();
    return this;
  }

  /** Aborts the connection with a TCP reset, which discards any data in transit. */
  void reset() throws IOException {
    socket.setSoLinger(true, 0);
    socket.close();
  }

  private int read(byte[] buffer) throws IOException {
    return socket.getInputStream().read(buffer);
  }

  /** Reads {@code count} bytes, or fewer if the connection is closed first. */
  byte[] bytes(int count) throws IOException {
    return socket.getInputStream().readNBytes(count);
  }

  /** Reads the next chunk of a chunked body. Returns an empty string for the last chunk. */
  public String chunk() throws IOException {
    int size = Integer.parseInt(line(), 16);
    byte[] bytes = socket.getInputStream().readNBytes(size);
    line();
    return new String(bytes, StandardCharsets.UTF_8);
  }

  @CanIgnoreReturnValue
  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = socket.getInputStream().read(); next != '\n'; ) {
      line.append((char) next);
      next = socket.getInputStream().read();
    }
    return line.toString().trim();
  }

  /**
   * Blocks until data arrives or the peer closes the connection, and returns whether the connection
   * was closed.
   */
  boolean isClosed() throws IOException {
    return socket.getInputStream().read() < 0;
  }

  private static int contentLength(String head) {
    return head.lines()
        .filter(line -> line.toLowerCase(java.util.Locale.ROOT).startsWith("content-length:"))
        .mapToInt(line -> Integer.parseInt(line.substring(15).trim()))
        .findFirst()
        .orElse(0);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
