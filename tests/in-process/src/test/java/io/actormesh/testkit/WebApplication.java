package io.actormesh.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A web application behind the proxy, with one request per connection. The path selects its
 * behavior.
 */
final class WebApplication implements AutoCloseable {

  static final int FILE_BYTES = 20 << 20;

  final AtomicInteger waiting = new AtomicInteger();
  final AtomicInteger closedTunnels = new AtomicInteger();

  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();

  WebApplication() throws IOException {
    var unused = threads.submit(this::accept);
  }

  int port() {
    return server.getLocalPort();
  }

  private boolean accept() throws IOException {
    while (!server.isClosed()) {
      Socket socket = server.accept();
      var unused =
          threads.submit(
              () -> {
                try (socket) {
                  serve(socket.getInputStream(), socket.getOutputStream());
                  return true;
                }
              });
    }
    return true;
  }

  private void serve(InputStream in, OutputStream out) throws IOException, InterruptedException {
    String head = readHead(in);
    String line = head.substring(0, head.indexOf(" HTTP/"));
    String[] target = line.substring(line.indexOf(' ') + 1).split("\\?", 2);
    byte[] body = in.readNBytes(Integer.parseInt("0" + header(head, "Content-Length")));
    String self = "http://" + header(head, "Host");
    switch (target[0]) {
      case "/items" -> respond(out, "308 Moved\r\nLocation: " + self + "/items/", "");
      case "/relative" -> respond(out, "301 Moved\r\nLocation: /relative/", "");
      case "/away" -> respond(out, "302 Found\r\nLocation: " + target[1], "");
      case "/refresh" -> respond(out, "200 OK\r\nRefresh: 5; url=" + self + "/next", "");
      case "/form" ->
          respond(
              out,
              header(head, "Origin").equals(self)
                  ? "303 See Other\r\nLocation: " + self + "/done\r\nSet-Cookie: s=1; Path=/"
                  : "403 Forbidden",
              new String(body, ISO_8859_1));
      case "/private" ->
          respond(
              out,
              header(head, "Authorization").isEmpty()
                  ? "401 Unauthorized\r\nWWW-Authenticate: Basic realm=app"
                  : "200 OK",
              header(head, "Authorization"));
      case "/wait" -> {
        waiting.incrementAndGet();
        Thread.sleep(Long.parseLong(target[1]));
        respond(out, "200 OK", body.length + " bytes");
      }
      case "/watch", "/events" -> {
        write(
            out,
            "HTTP/1.1 200 OK\r\nContent-Type: text/"
                + (target[0].equals("/events") ? "event-stream" : "plain")
                + "\r\n\r\nfirst");
        waiting.incrementAndGet();
        Thread.sleep(Long.parseLong(target[1]));
        write(out, "last");
      }
      case "/file" -> respond(out, "200 OK", "x".repeat(FILE_BYTES));
      case "/socket", "/goodbye" -> {
        write(
            out,
            "HTTP/1.1 101 Switching Protocols\r\nConnection: upgrade\r\nUpgrade: "
                + header(head, "Upgrade")
                + "\r\nSec-WebSocket-Protocol: "
                + header(head, "Sec-WebSocket-Protocol")
                + "\r\n\r\nhello");
        if (target[0].equals("/socket")) {
          try {
            in.transferTo(out);
          } finally {
            closedTunnels.incrementAndGet();
          }
        }
      }
      default -> respond(out, "200 OK", (line + " " + header(head, "Content-Type")).strip());
    }
  }

  private static void respond(OutputStream out, String statusAndHeaders, String body)
      throws IOException {
    write(
        out,
        "HTTP/1.1 "
            + statusAndHeaders
            + "\r\nConnection: close\r\nContent-Length: "
            + body.length()
            + "\r\n\r\n"
            + body);
  }

  static void write(OutputStream out, String text) throws IOException {
    out.write(text.getBytes(ISO_8859_1));
  }

  static String readHead(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException(head.toString());
      }
      head.append((char) next);
    }
    return head.toString();
  }

  /** Returns the value of a header, or an empty string. */
  static String header(String head, String name) {
    Matcher field = Pattern.compile("(?im)^" + name + ": (.*)$").matcher(head);
    return field.find() ? field.group(1) : "";
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdownNow();
  }
}
