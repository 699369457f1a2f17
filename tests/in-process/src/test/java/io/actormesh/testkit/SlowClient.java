package io.actormesh.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.node.MeshNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;

/** One HTTP/1.1 request whose body the test sends at its own pace. */
final class SlowClient implements AutoCloseable {
  static final Duration INTERVAL = Duration.ofMillis(100);

  private final Socket socket;

  /** Sends the head of a POST request. */
  SlowClient(MeshNode node, String path, String type, long length, String... headers)
      throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), node.httpPort().orElseThrow());
    socket.setSoTimeout(60_000);
    socket.setTcpNoDelay(true);
    send("POST " + path + " HTTP/1.1\r\nHost: a\r\nConnection: close\r\n");
    for (String header : headers) {
      send(header + "\r\n");
    }
    send("Content-Type: " + type + "\r\nContent-Length: " + length + "\r\n\r\n");
  }

  void send(String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(UTF_8));
  }

  /** Sends a piece of the body repeatedly, once per {@link #INTERVAL}. */
  void sendSlowly(String piece, int count) throws IOException, InterruptedException {
    for (int i = 0; i < count; i++) {
      Thread.sleep(INTERVAL.toMillis());
      send(piece);
    }
  }

  /** Waits for {@code 100 Continue}, which shows that the server reads the body. */
  void awaitContinue() throws IOException {
    String head = head();
    if (!head.contains(" 100 ")) {
      throw new IOException("Expected 100 Continue, but received: " + head);
    }
  }

  private String head() throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = socket.getInputStream().read();
      if (next < 0) {
        throw new IOException("The connection was closed after: " + head);
      }
      head.append((char) next);
    }
    return head.toString();
  }

  /** Returns the status line, headers and body of the response. */
  String response() throws IOException {
    String head = head();
    String length = head.replaceAll("(?is).*content-length: (\\d+).*", "$1");
    return head + new String(socket.getInputStream().readNBytes(Integer.parseInt(length)), UTF_8);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
