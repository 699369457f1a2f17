package io.actormesh.runtime.node.assembly;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.actormesh.runtime.time.Threads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import javax.net.SocketFactory;

/** The HTTP client of a training run, and the upstream server of its proxy route. */
final class TrainingHttp implements AutoCloseable {

  private static final String HOST = "127.0.0.1";
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final String RESPONSE =
      "HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\n{}";

  private final ServerSocket upstream;

  @SuppressWarnings("AddressSelection") // The host is a literal address.
  TrainingHttp() throws IOException {
    upstream = new ServerSocket();
    upstream.bind(new InetSocketAddress(HOST, 0));
    Threads.daemon("actormesh-training-upstream", this::serve).start();
  }

  String upstreamAddress() {
    return HOST + ":" + upstream.getLocalPort();
  }

  /** Sends a request to a loopback port, and fails unless the response has status 200. */
  static void get(SocketFactory sockets, int port, String path) throws IOException {
    try (Socket socket = sockets.createSocket(HOST, port)) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(US_ASCII));
      String response = new String(socket.getInputStream().readAllBytes(), US_ASCII);
      if (!response.startsWith("HTTP/1.1 200")) {
        throw new IOException("Unexpected response to GET " + path + ": " + response);
      }
    }
  }

  private void serve() {
    while (!upstream.isClosed()) {
      try (Socket socket = upstream.accept()) {
        var request = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
        String line;
        do {
          line = request.readLine();
        } while (line != null && !line.isEmpty());
        socket.getOutputStream().write(RESPONSE.getBytes(US_ASCII));
      } catch (IOException ignored) {
        // Either the server is closed, or the client sees the failure.
      }
    }
  }

  @Override
  public void close() throws IOException {
    upstream.close();
  }
}
