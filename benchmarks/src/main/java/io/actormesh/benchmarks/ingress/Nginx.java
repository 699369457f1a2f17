package io.actormesh.benchmarks.ingress;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An nginx process that acts as a load balancer in front of HTTP servers, as in a typical
 * deployment.
 */
final class Nginx {

  private static final String PROGRAM = "nginx";

  private final Process process;
  private final int[] ports;

  private Nginx(Process process, int... ports) {
    this.process = process;
    this.ports = ports;
  }

  /** Returns whether nginx is installed. */
  static boolean isInstalled() {
    return program().isPresent();
  }

  private static Optional<Path> program() {
    return Stream.of((System.getenv("PATH") + ":/usr/sbin:/usr/local/sbin").split(":", -1))
        .map(folder -> Path.of(folder, PROGRAM))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /**
   * Starts nginx with keep-alive connections to the given upstream ports. It is stopped when this
   * JVM exits.
   */
  static Nginx start(List<String> upstreamPorts) throws IOException {
    int plain = freePort();
    int http2 = freePort();
    Path folder = Files.createTempDirectory("nginx-benchmark");
    String upstream =
        upstreamPorts.stream()
            .map(port -> "server 127.0.0.1:" + port + ";")
            .collect(Collectors.joining(" "));
    Path settings =
        Files.writeString(
            folder.resolve("nginx.conf"),
            """
            daemon off;
            worker_processes auto;
            pid nginx.pid;
            error_log stderr warn;
            events { worker_connections 1024; }
            http {
              access_log off;
              client_body_temp_path body;
              proxy_temp_path proxy;
              fastcgi_temp_path fastcgi;
              uwsgi_temp_path uwsgi;
              scgi_temp_path scgi;
              keepalive_requests 10000000;
              upstream services { %s keepalive 256; keepalive_requests 10000000; }
              server {
                listen 127.0.0.1:%d;
                listen 127.0.0.1:%d http2;
                location / {
                  proxy_pass http://services;
                  proxy_http_version 1.1;
                  proxy_set_header Connection "";
                }
              }
            }
            """
                .formatted(upstream, plain, http2));
    Process process =
        new ProcessBuilder(
                program().orElseThrow().toString(),
                "-e",
                "stderr",
                "-p",
                folder.toString(),
                "-c",
                settings.toString())
            .inheritIO()
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
    return new Nginx(process, plain, http2);
  }

  int port(LoadTool tool) {
    return ports[tool == LoadTool.WRK ? 0 : 1];
  }

  /** Returns the IDs of the master and worker processes. */
  List<Long> pids() {
    return Stream.concat(Stream.of(process.toHandle()), process.descendants())
        .map(ProcessHandle::pid)
        .toList();
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
