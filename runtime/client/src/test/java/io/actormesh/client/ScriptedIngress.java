package io.actormesh.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.failure.FailureCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** A server whose responses the test writes byte by byte. */
final class ScriptedIngress implements AutoCloseable {
  private final ServerSocket server =
      new ServerSocket(0, 50, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
  private final List<Socket> sockets = new ArrayList<>();

  ScriptedIngress() throws IOException {
    server.setSoTimeout(2);
  }

  /** A request that awaits its response. */
  record Request(Socket socket, String line, Map<String, String> headers) {
    void write(String text) throws IOException {
      socket.getOutputStream().write(text.getBytes(UTF_8));
    }

    void respond(int status, String body, String... headers) throws IOException {
      write(
          "HTTP/1.1 "
              + status
              + " X\r\nContent-Length: "
              + body.getBytes(UTF_8).length
              + Stream.of(headers).map(each -> "\r\n" + each).reduce("", String::concat)
              + "\r\n\r\n"
              + body);
    }

    void reply(String json) throws IOException {
      respond(200, json, "Content-Type: application/json");
    }

    void fail(FailureCode code, String started, String... headers) throws IOException {
      respond(
          code.httpStatus(),
          "{\"code\":\"%s\",\"started\":\"%s\",\"detail\":\"x\"}".formatted(code.code(), started),
          headers);
    }

    void startStream(String lines) throws IOException {
      write(
          "HTTP/1.1 200 X\r\nContent-Type: application/x-ndjson\r\nTransfer-Encoding: chunked\r\n\r\n");
      chunk(lines);
    }

    void chunk(String text) throws IOException {
      write(Integer.toHexString(text.getBytes(UTF_8).length) + "\r\n" + text + "\r\n");
    }

    void awaitClose() throws IOException {
      try {
        assertThat(socket.getInputStream().read()).isEqualTo(-1);
      } catch (SocketException reset) {
        // The client had unread bytes.
      }
    }
  }

  InetAddress address() {
    return server.getInetAddress();
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + server.getLocalPort());
  }

  /** Waits for a request on a new or an existing connection. */
  Request next() throws IOException {
    for (int polls = 0; polls < 30_000; polls++) {
      for (Socket socket : sockets) {
        if (!socket.isClosed() && socket.getInputStream().available() > 0) {
          return read(socket);
        }
      }
      try {
        sockets.add(server.accept());
      } catch (SocketTimeoutException none) {
        // The request may arrive on an existing connection.
      }
    }
    throw new AssertionError("No request has arrived");
  }

  private static Request read(Socket socket) throws IOException {
    socket.setSoTimeout(60_000);
    var in =
        new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
    String first = in.readLine();
    Map<String, String> headers = new HashMap<>();
    for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
      String[] parts = line.split(": ", 2);
      headers.put(parts[0].toLowerCase(Locale.ROOT), parts[1]);
    }
    long length = Long.parseLong(headers.getOrDefault("content-length", "0"));
    assertThat(in.skip(length)).isEqualTo(length);
    return new Request(socket, first, headers);
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
