package io.actormesh.it;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Builds requests and frames for clients that use raw sockets. */
final class WireBytes {

  private static final int MAX_FRAME_SIZE = 16_384;

  private WireBytes() {}

  static String get(String path, String... headers) {
    return "GET " + path + " HTTP/1.1\r\nHost: a\r\n" + lines(headers) + "\r\n";
  }

  static String postHead(String path, String type, int length, String... headers) {
    return "POST %s HTTP/1.1\r\nHost: a\r\nContent-Type: %s\r\nContent-Length: %d\r\n%s\r\n"
        .formatted(path, type, length, lines(headers));
  }

  static String post(String path, String json, String... headers) {
    return postHead(path, "application/json", json.length(), headers) + json;
  }

  private static String lines(String... headers) {
    return Arrays.stream(headers).map(header -> header + "\r\n").collect(Collectors.joining());
  }

  static String webSocket(String path) {
    return get(
        path,
        "Connection: Upgrade",
        "Upgrade: websocket",
        // The default deadline can close the first of many streams before the last one has opened.
        "Mesh-Deadline: 30s",
        "Sec-WebSocket-Version: 13",
        "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==");
  }

  /** Returns a WebSocket frame without its last {@code missing} bytes. */
  static byte[] webSocketFrame(int firstByte, int length, int missing) {
    ByteBuffer frame = ByteBuffer.allocate(14 + length).put((byte) firstByte);
    if (length < 126) {
      frame.put((byte) (0x80 | length));
    } else {
      frame.put((byte) 0xff).putLong(length);
    }
    return Arrays.copyOf(frame.array(), frame.position() + 4 + length - missing);
  }

  /** Returns the HTTP/2 preface and an empty SETTINGS frame. */
  static ByteArrayOutputStream http2() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    frame(out, 4, 0, 0, new byte[0]);
    return out;
  }

  /** Appends the HEADERS frame of a JSON POST request, leaving the stream open for the body. */
  static void http2Post(ByteArrayOutputStream out, int stream, String path) {
    ByteArrayOutputStream block = new ByteArrayOutputStream();
    String[] fields = {
      ":method", "POST", ":scheme", "http", ":path", path, "content-type", "application/json"
    };
    for (int i = 0; i < fields.length; i++) {
      if (i % 2 == 0) {
        block.write(0);
      }
      block.write(fields[i].length());
      block.writeBytes(fields[i].getBytes(StandardCharsets.US_ASCII));
    }
    frame(out, 1, 4, stream, block.toByteArray());
  }

  /** Appends DATA frames that do not end the stream. */
  static void http2Data(ByteArrayOutputStream out, int stream, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    for (int offset = 0; offset < bytes.length; offset += MAX_FRAME_SIZE) {
      frame(
          out,
          0,
          0,
          stream,
          Arrays.copyOfRange(bytes, offset, Math.min(bytes.length, offset + MAX_FRAME_SIZE)));
    }
  }

  static void frame(ByteArrayOutputStream out, int type, int flags, int stream, byte[] payload) {
    out.writeBytes(
        ByteBuffer.allocate(9)
            .putInt(payload.length << 8 | type)
            .put((byte) flags)
            .putInt(stream)
            .array());
    out.writeBytes(payload);
  }
}
