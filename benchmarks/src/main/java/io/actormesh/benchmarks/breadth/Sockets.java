package io.actormesh.benchmarks.breadth;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.zip.GZIPInputStream;

/**
 * An HTTP/1.1 and WebSocket load generator. It uses blocking sockets, so that all its CPU time
 * belongs to the calling thread.
 */
final class Sockets implements AutoCloseable {

  static final int CONNECTIONS = 12;

  /** A response, whose body is decompressed. */
  static final class Response {
    private final int status;
    private final byte[] body;

    private Response(int status, byte[] body) {
      this.status = status;
      this.body = body;
    }

    int status() {
      return status;
    }

    String text() {
      return new String(body, UTF_8);
    }

    @Override
    public String toString() {
      return status + " " + text();
    }
  }

  private final List<Socket> sockets = new ArrayList<>();
  private final List<DataInputStream> inputs = new ArrayList<>();

  Sockets(int port) throws IOException {
    this(port, CONNECTIONS);
  }

  Sockets(int port, int connections) throws IOException {
    for (int i = 0; i < connections; i++) {
      Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(20_000);
      sockets.add(socket);
      inputs.add(new DataInputStream(new BufferedInputStream(socket.getInputStream())));
    }
  }

  static byte[] get(String target, String... headers) {
    return head("GET " + target, headers);
  }

  static byte[] post(String target, String type, byte[] body) {
    return concat(
        head("POST " + target, "Content-Type: " + type, "Content-Length: " + body.length), body);
  }

  private static byte[] head(String requestLine, String... headers) {
    StringBuilder head = new StringBuilder(requestLine + " HTTP/1.1\r\nHost: localhost\r\n");
    for (String header : headers) {
      head.append(header).append("\r\n");
    }
    return head.append("\r\n").toString().getBytes(ISO_8859_1);
  }

  static byte[] concat(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    Arrays.stream(parts).forEach(all::writeBytes);
    return all.toByteArray();
  }

  static Predicate<Response> is(int status, byte[] body) {
    return response -> response.status == status && Arrays.equals(response.body, body);
  }

  /** Returns a check for status 200 with the JSON of a value. */
  static Predicate<Response> isJson(Object value) {
    return is(200, Shipment.encode(value));
  }

  /** Sends one request on each connection, and then checks the responses. */
  void exchange(Supplier<byte[]> request, Predicate<Response> expected) throws IOException {
    send(request);
    for (DataInputStream input : inputs) {
      Response response = readResponse(input);
      Batches.check(expected.test(response), response);
    }
  }

  /** Turns each connection into a WebSocket. */
  void upgrade(String target) throws IOException {
    byte[] handshake =
        get(
            target,
            "Connection: Upgrade",
            "Upgrade: websocket",
            "Sec-WebSocket-Version: 13",
            "Sec-WebSocket-Key: YnJlYWR0aC1zdWl0ZS0xNg==");
    exchange(() -> handshake, response -> response.status == 101);
  }

  /** Sends a text message of 126 to 65,535 bytes on each WebSocket, and expects it back. */
  void echo(byte[] text) throws IOException {
    // The masking key is zero, which leaves the payload unchanged.
    byte[] frame =
        ByteBuffer.allocate(8 + text.length)
            .putShort((short) 0x81fe)
            .putShort((short) text.length)
            .putInt(0)
            .put(text)
            .array();
    send(() -> frame);
    for (DataInputStream input : inputs) {
      int header = input.readUnsignedShort();
      Batches.check(header == 0x817e, header);
      Batches.check(Arrays.equals(input.readNBytes(input.readUnsignedShort()), text), "echo");
    }
  }

  /** Expects {@code count} server-sent events with the given data on each connection. */
  void expectEvents(int count, String data) throws IOException {
    for (DataInputStream input : inputs) {
      for (int received = 0; received < count; ) {
        String line = readLine(input);
        if (line.startsWith("data:")) {
          Batches.check(line.endsWith(data), line);
          received++;
        }
      }
    }
  }

  void send(Supplier<byte[]> bytes) throws IOException {
    for (Socket socket : sockets) {
      socket.getOutputStream().write(bytes.get());
    }
  }

  private static Response readResponse(DataInputStream input) throws IOException {
    int status = Integer.parseInt(readLine(input).substring(9, 12));
    int length = 0;
    boolean chunked = false;
    boolean gzip = false;
    for (String line = readLine(input); !line.isEmpty(); line = readLine(input)) {
      String header = line.toLowerCase(Locale.ROOT);
      chunked |= header.equals("transfer-encoding: chunked");
      gzip |= header.equals("content-encoding: gzip");
      if (header.startsWith("content-length: ") && status != 304) {
        length = Integer.parseInt(header.substring(16));
      }
    }
    byte[] body = chunked ? readChunks(input) : input.readNBytes(length);
    if (gzip) {
      try (var inflated = new GZIPInputStream(new ByteArrayInputStream(body))) {
        body = inflated.readAllBytes();
      }
    }
    return new Response(status, body);
  }

  private static byte[] readChunks(DataInputStream input) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    int size;
    do {
      size = Integer.parseInt(readLine(input), 16);
      body.writeBytes(input.readNBytes(size));
      input.skipNBytes(2);
    } while (size > 0);
    return body.toByteArray();
  }

  private static String readLine(DataInputStream input) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = input.readUnsignedByte(); next != '\n'; next = input.readUnsignedByte()) {
      line.append((char) next);
    }
    return line.toString().strip();
  }

  @Override
  public void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
