package io.actormesh.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;

/**
 * A blocking HTTP/1.1 keep-alive connection that supports only responses with a {@code
 * Content-Length}. Not thread-safe.
 *
 * <p>The JDK's clients are unsuitable for the demo. {@code HttpClient} hands each request off
 * between several threads, and uses about as much CPU time as the nodes need to serve the request.
 * {@code HttpURLConnection} silently retries requests, which would hide failures.
 */
final class HttpConnection implements AutoCloseable {

  /**
   * A response.
   *
   * @param closing whether the server sent {@code Connection: close}
   */
  record Response(int status, boolean closing, String body) {}

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private final SocketChannel channel;
  private final InputStream input;

  private HttpConnection(SocketChannel channel) throws IOException {
    this.channel = channel;
    this.input = new BufferedInputStream(channel.socket().getInputStream());
  }

  /**
   * Connects to a server.
   *
   * @param readTimeout the maximum time to wait for the next bytes of a response
   */
  static HttpConnection open(URI server, Duration readTimeout) throws IOException {
    SocketChannel channel = SocketChannel.open();
    try {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      channel.socket().setSoTimeout((int) readTimeout.toMillis());
      channel
          .socket()
          .connect(
              new InetSocketAddress(server.getHost(), server.getPort()),
              (int) CONNECT_TIMEOUT.toMillis());
      return new HttpConnection(channel);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  /** Returns false if either side has closed the connection since the last response. */
  boolean isUsable() {
    try {
      channel.configureBlocking(false);
      int read = channel.read(ByteBuffer.allocate(1));
      channel.configureBlocking(true);
      return read == 0;
    } catch (IOException closed) {
      return false;
    }
  }

  /** Sends an encoded request and waits for the response. Closes the connection if that fails. */
  Response send(String request) throws IOException {
    try {
      channel.socket().getOutputStream().write(request.getBytes(UTF_8));
      Response response = read(input);
      if (response.closing()) {
        close();
      }
      return response;
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  private static Response read(InputStream input) throws IOException {
    String statusLine = readLine(input);
    int length = -1;
    boolean closing = false;
    for (String line = readLine(input); !line.isEmpty(); line = readLine(input)) {
      String value = line.substring(line.indexOf(':') + 1).strip();
      if (hasName(line, "content-length:")) {
        length = Integer.parseInt(value);
      } else if (hasName(line, "connection:")) {
        closing = value.equalsIgnoreCase("close");
      }
    }
    if (length < 0) {
      throw new IOException("The response has no Content-Length header: " + statusLine);
    }
    byte[] body = input.readNBytes(length);
    if (body.length < length) {
      throw new EOFException("The connection was closed in the middle of the response body.");
    }
    int status = Integer.parseInt(statusLine.split(" ", 3)[1]);
    return new Response(status, closing, new String(body, UTF_8));
  }

  private static boolean hasName(String header, String name) {
    return header.regionMatches(true, 0, name, 0, name.length());
  }

  private static String readLine(InputStream input) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = input.read(); next != '\n'; next = input.read()) {
      if (next < 0) {
        throw new EOFException("The connection was closed before the response arrived.");
      }
      line.append((char) next);
    }
    return line.toString().strip();
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      // The socket is released even if closing it reports an error.
    }
  }
}
