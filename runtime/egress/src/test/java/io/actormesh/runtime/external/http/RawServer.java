package io.actormesh.runtime.external.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP server that runs a script for each connection, with helpers for both HTTP versions. */
final class RawServer implements AutoCloseable {

  static final int HEADERS = 1;
  static final int RST_STREAM = 3;
  static final int SETTINGS = 4;
  static final int GOAWAY = 7;

  interface Script {
    void run(Peer peer) throws Exception;
  }

  final AtomicInteger accepted = new AtomicInteger();
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  RawServer(Script script) throws IOException {
    var unused =
        threads.submit(
            () -> {
              while (true) {
                Socket socket = server.accept();
                sockets.add(socket);
                Peer peer = new Peer(socket, accepted.incrementAndGet());
                var unusedScript =
                    threads.submit(
                        () -> {
                          try (socket) {
                            script.run(peer);
                          }
                          return null;
                        });
              }
            });
  }

  int port() {
    return server.getLocalPort();
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
    threads.shutdownNow();
  }

  /** A connection; {@code number} counts from 1. */
  record Peer(Socket socket, int number) {

    String readHead() throws IOException {
      StringBuilder head = new StringBuilder();
      while (head.indexOf("\r\n\r\n") < 0) {
        head.append((char) input().readUnsignedByte());
      }
      return head.toString();
    }

    void write(String text) throws IOException {
      socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    void ok(String body) throws IOException {
      write("HTTP/1.1 200 OK\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
    }

    void awaitClose() throws IOException {
      input().transferTo(OutputStream.nullOutputStream());
    }

    void startHttp2() throws IOException {
      input().readFully(new byte[24]);
      frame(SETTINGS, 0, 0, new byte[0]);
    }

    /** Skips frames until one has the given type, and returns its stream ID. */
    int awaitFrame(int type) throws IOException {
      while (true) {
        int lengthAndType = input().readInt();
        input().readByte();
        int stream = input().readInt();
        input().readFully(new byte[lengthAndType >>> 8]);
        if ((lengthAndType & 0xff) == type) {
          return stream;
        }
      }
    }

    /** Sends a complete response that has only the status 200. */
    void http2Ok(int stream) throws IOException {
      frame(HEADERS, 5, stream, new byte[] {(byte) 0x88});
    }

    void reset(int stream, int code) throws IOException {
      frame(RST_STREAM, 0, stream, ByteBuffer.allocate(4).putInt(code).array());
    }

    void goAway(int lastStream) throws IOException {
      frame(GOAWAY, 0, 0, ByteBuffer.allocate(8).putInt(lastStream).array());
    }

    void frame(int type, int flags, int stream, byte[] payload) throws IOException {
      ByteBuffer frame = ByteBuffer.allocate(9 + payload.length);
      frame.putInt(payload.length << 8 | type).put((byte) flags).putInt(stream).put(payload);
      socket.getOutputStream().write(frame.array());
    }

    private DataInputStream input() throws IOException {
      return new DataInputStream(socket.getInputStream());
    }
  }
}
