package io.actormesh.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.demo.HttpConnection.Response;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HttpConnectionTest {

  private static final String REQUEST = "GET / HTTP/1.1\r\n\r\n";

  private final ServerSocket listener;
  private final HttpConnection client;
  private final Socket server;

  HttpConnectionTest() throws IOException {
    listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    URI address = URI.create("http://127.0.0.1:" + listener.getLocalPort());
    client = HttpConnection.open(address, Duration.ofSeconds(30));
    server = listener.accept();
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    server.close();
    listener.close();
  }

  @Test
  void staysUsableUntilResponseHasConnectionClose() throws IOException {
    respond("HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\né");
    assertThat(client.send(REQUEST)).isEqualTo(new Response(200, false, "é"));
    assertThat(client.isUsable()).isTrue();

    respond("HTTP/1.1 503 Service Unavailable\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
    assertThat(client.send(REQUEST)).isEqualTo(new Response(503, true, ""));
    assertThat(client.isUsable()).isFalse();
  }

  @Test
  void detectsThatTheServerClosedAnIdleConnection() throws IOException {
    server.close();

    await().until(() -> !client.isUsable());
  }

  @Test
  void failsOnTruncatedResponse() throws IOException {
    respond("HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nshort");
    server.shutdownOutput();

    assertThatThrownBy(() -> client.send(REQUEST)).isInstanceOf(EOFException.class);
  }

  private void respond(String response) throws IOException {
    server.getOutputStream().write(response.getBytes(UTF_8));
  }
}
