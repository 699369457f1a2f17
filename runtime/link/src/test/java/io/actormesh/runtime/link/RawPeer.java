package io.actormesh.runtime.link;

import io.actormesh.runtime.link.frame.CloseReason;
import io.actormesh.runtime.link.frame.FrameFields;
import io.actormesh.runtime.link.frame.FrameReader;
import io.actormesh.runtime.link.frame.FrameType;
import io.actormesh.runtime.link.frame.FrameWriter;
import io.actormesh.runtime.link.frame.Hello;
import io.actormesh.runtime.link.frame.SentDefinitions;
import io.actormesh.runtime.link.frame.Welcome;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.Consumer;

/**
 * One end of a link connection that reads and writes raw frames, so that tests can violate the
 * protocol.
 */
public final class RawPeer implements AutoCloseable {

  private final Socket socket;
  private final DataInputStream in;
  private final FrameWriter writer = new FrameWriter(1);

  private RawPeer(Socket socket) throws IOException {
    this.socket = socket;
    this.in = new DataInputStream(socket.getInputStream());
  }

  static RawPeer dial(int port) throws IOException {
    Socket socket = new Socket();
    // A small receive buffer makes unread data accumulate at the sender.
    socket.setReceiveBufferSize(64 * 1024);
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    return new RawPeer(socket);
  }

  static RawPeer accept(ServerSocket serverSocket) throws IOException {
    return new RawPeer(serverSocket.accept());
  }

  /** Connects to a node and completes the handshake as the caller. */
  static RawPeer caller(NettyNode node) throws IOException {
    RawPeer peer = dial(node.transport().boundPort());
    LinkPeer called = node.peer();
    Hello hello =
        new Hello(1, 1, "test", "raw", "raw:1", 99, called.nodeAddress(), called.incarnation());
    peer.send((writer, out) -> writer.hello(out, hello));
    peer.expect(FrameType.HELLO);
    return peer;
  }

  /** Accepts a connection and completes the handshake as the server. */
  static RawPeer server(ServerSocket serverSocket) throws IOException {
    RawPeer peer = accept(serverSocket);
    peer.expect(FrameType.HELLO);
    peer.send((writer, out) -> writer.welcome(out, new Welcome(1, 100, 1 << 20, 1 << 20)));
    return peer;
  }

  void send(Frames frames) throws IOException {
    ByteBuf out = Unpooled.buffer();
    frames.write(writer, out);
    socket.getOutputStream().write(ByteBufUtil.getBytes(out));
  }

  void send(int type, int flags, Consumer<ByteBuf> body) throws IOException {
    send(
        (writer, out) -> {
          int start = writer.begin(out, type, flags);
          body.accept(out);
          writer.end(out, start);
        });
  }

  void define(int number) throws IOException {
    send(
        FrameType.DEFINE,
        0,
        out -> {
          out.writeByte(SentDefinitions.OPERATION);
          FrameFields.writeVarint(out, number);
          for (String text : new String[] {"echo", "say", "text", "say(text)"}) {
            FrameFields.writeText(out, text);
          }
          out.writeBoolean(false);
        });
  }

  void call(long id, int operation, int flags, Consumer<ByteBuf> trailer) throws IOException {
    send(
        FrameType.CALL,
        flags,
        out -> {
          out.writeLong(id);
          FrameFields.writeVarint(out, operation);
          FrameFields.writeVarint(out, 0);
          out.writeInt(-1);
          FrameFields.writeVarint(out, 20_000_000);
          FrameFields.writeVarint(out, 1);
          out.writeByte(2);
          trailer.accept(out);
        });
  }

  /** Skips frames until a frame of the given type arrives, and returns its body. */
  ByteBuf expect(int type) throws IOException {
    while (true) {
      long header = in.readLong();
      byte[] body = in.readNBytes((int) header & 0xFFFFFF);
      if (((int) (header >>> 32) & 0xFF) == type) {
        return Unpooled.wrappedBuffer(body);
      }
    }
  }

  CloseReason expectClose() throws IOException {
    return CloseReason.ofNumber((int) FrameFields.readVarint(expect(FrameType.CLOSE)));
  }

  public static FrameReader reader() {
    return new FrameReader(UnpooledByteBufAllocator.DEFAULT);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }

  /** A function that writes frames to a buffer. */
  @FunctionalInterface
  interface Frames {
    void write(FrameWriter writer, ByteBuf out);
  }
}
