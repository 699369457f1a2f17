package io.actormesh.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.assembly.StartedNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node whose proxy routes a test replaces, and the services {@code a}, {@code b} and {@code c}
 * behind it. A service responds with the target and the headers that it has received.
 */
final class RouteFixture implements AutoCloseable {

  final Map<String, ProxiedServer> servers = new TreeMap<>();
  final MeshNode node;
  private final String base;

  RouteFixture(String settings) throws IOException {
    StringBuilder config =
        new StringBuilder(
            """
        actormesh { cluster.port = 0, ingress.port = 0, admin.port = 0, drain.quiet-period = 0 s }
        pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off
        """
                + settings
                + "\n");
    for (String name : List.of("a", "b", "c")) {
      ProxiedServer server = new ProxiedServer();
      servers.put(name, server);
      config.append(endpoint(name, server.port()));
    }
    base = config.toString();
    node = builder("").start();
  }

  static String endpoint(String service, int port) {
    return "actormesh.external.%s.endpoints = [{ address = \"127.0.0.1:%d\" }]\n"
        .formatted(service, port);
  }

  MeshNodeBuilder builder(String settings) {
    return MeshNode.builder().config(ConfigFactory.parseString(base + settings));
  }

  boolean reload(String settings) {
    return StartedNode.of(node).managed().reload(() -> builder(settings));
  }

  /** Replaces the elements of {@code actormesh.ingress.proxy}. */
  void use(String routes) {
    use(routes, "");
  }

  void use(String routes, String settings) {
    String all = "actormesh.ingress.proxy = [\n" + routes + "\n]\n" + settings;
    assertThat(builder(all).validate()).isNotNull();
    assertThat(reload(all)).isTrue();
  }

  int port() {
    return node.httpPort().orElseThrow();
  }

  int portOf(String service) {
    return requireNonNull(servers.get(service)).port();
  }

  Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port());
    socket.setSoTimeout(20_000);
    return socket;
  }

  /**
   * Returns the response to a request.
   *
   * @param request a method, a host, and a target, as in {@code GET shop.test /cart}
   */
  String send(String request, String... headers) {
    return sendBody(request, "", headers);
  }

  String sendBody(String request, String body, String... headers) {
    try {
      return exchange(connect(), request, body, headers);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String exchange(Socket connection, String request, String body, String... headers)
      throws IOException {
    String[] parts = request.split(" ", -1);
    String head =
        parts[0]
            + " "
            + parts[2]
            + " HTTP/1.1\r\nHost: "
            + parts[1]
            + "\r\nConnection: close\r\n"
            + Stream.of(headers).map(header -> header + "\r\n").collect(Collectors.joining());
    try (connection) {
      connection.getOutputStream().write((head + "\r\n" + body).getBytes(ISO_8859_1));
      return new String(connection.getInputStream().readAllBytes(), ISO_8859_1);
    }
  }

  /** Returns the service that receives a request, or the status if the ingress itself responds. */
  String destination(String request, String... headers) {
    servers.values().forEach(server -> server.requests.clear());
    String status = send(request, headers).substring(9, 12);
    return servers.entrySet().stream()
        .filter(server -> !server.getValue().requests.isEmpty())
        .map(Map.Entry::getKey)
        .findAny()
        .orElse(status);
  }

  @Override
  public void close() {
    node.close();
    servers.values().forEach(ProxiedServer::close);
  }
}
