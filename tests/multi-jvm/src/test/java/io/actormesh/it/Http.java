package io.actormesh.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** A minimal HTTP/1.1 client on one keep-alive connection. It never retries a request. */
final class Http implements PersistentConnection {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int TIMEOUT_MILLIS = 30_000;

  private final Socket socket;
  private final InputStream in;

  Http(URI server) throws IOException {
    socket = new Socket(server.getHost(), server.getPort());
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.setTcpNoDelay(true);
    in = new BufferedInputStream(socket.getInputStream());
  }

  /** An HTTP response. */
  record Response(int status, Map<String, String> headers, String body) {

    /** Returns whether the response has {@code Connection: close}. */
    boolean closesConnection() {
      return "close".equalsIgnoreCase(headers.get("connection"));
    }
  }

  static Response post(URI uri, String body) throws IOException {
    try (Http connection = new Http(uri)) {
      return connection.send("POST", target(uri), body);
    }
  }

  static Response put(URI uri, String body) throws IOException {
    try (Http connection = new Http(uri)) {
      return connection.send("PUT", target(uri), body);
    }
  }

  static String get(URI uri) throws IOException {
    try (Http connection = new Http(uri)) {
      return connection.send("GET", target(uri), "").body();
    }
  }

  private static String target(URI uri) {
    return uri.getQuery() == null ? uri.getPath() : uri.getPath() + '?' + uri.getQuery();
  }

  static JsonNode json(URI uri) throws IOException {
    return JSON.readTree(get(uri));
  }

  @Override
  public Response post(String path, String body) throws IOException {
    return send("POST", path, body);
  }

  @Override
  public boolean idle(Duration time) throws IOException {
    socket.setSoTimeout((int) time.toMillis());
    try {
      int next = in.read();
      if (next >= 0) {
        throw new IOException("Received unexpected data on an idle connection");
      }
      return false;
    } catch (SocketTimeoutException timeout) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      return true;
    } catch (SocketException closed) {
      return false;
    }
  }

  private Response send(String method, String path, String body) throws IOException {
    byte[] content = body.getBytes(UTF_8);
    String headerBlock =
        method
            + " "
            + path
            + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: "
            + content.length
            + "\r\n\r\n";
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.writeBytes(headerBlock.getBytes(UTF_8));
    request.writeBytes(content);
    socket.getOutputStream().write(request.toByteArray());
    in.mark(1);
    if (in.read() < 0) {
      throw new ClosedBeforeResponseException();
    }
    in.reset();
    return readResponse();
  }

  /** Signals that the connection was closed before the first byte of the response. */
  static final class ClosedBeforeResponseException extends EOFException {

    private static final long serialVersionUID = 1L;

    private ClosedBeforeResponseException() {
      super("The server closed the connection without a response");
    }
  }

  private Response readResponse() throws IOException {
    int status = Integer.parseInt(readLine().split(" ", -1)[1]);
    Map<String, String> headers = new TreeMap<>();
    for (String line = readLine(); !line.isEmpty(); line = readLine()) {
      int colon = line.indexOf(':');
      headers.put(
          line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 1).strip());
    }
    return new Response(status, headers, new String(readBody(headers), UTF_8));
  }

  private byte[] readBody(Map<String, String> headers) throws IOException {
    if ("chunked".equalsIgnoreCase(headers.get("transfer-encoding"))) {
      return readChunkedBody();
    }
    return in.readNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0")));
  }

  private byte[] readChunkedBody() throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (int size = readChunkSize(); size > 0; size = readChunkSize()) {
      all.writeBytes(in.readNBytes(size));
      readLine();
    }
    readLine();
    return all.toByteArray();
  }

  private int readChunkSize() throws IOException {
    return Integer.parseInt(readLine().split(";", -1)[0].strip(), 16);
  }

  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("The server closed the connection after '" + line + "'");
      }
      line.append((char) next);
    }
    return line.toString().stripTrailing();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
