package io.actormesh.runtime.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * A handler that records the calls that it receives. A test can replace its behavior at any time.
 */
final class TestInboundHandler implements InboundHandler {

  private final List<InboundCall> calls = new CopyOnWriteArrayList<>();
  private volatile Consumer<InboundCall> behavior = TestInboundHandler::echo;

  @Override
  public void onCall(InboundCall call) {
    calls.add(call);
    behavior.accept(call);
  }

  List<InboundCall> calls() {
    return calls;
  }

  void setBehavior(Consumer<InboundCall> next) {
    behavior = next;
  }

  /** Releases the payload and leaves the call pending. */
  static void hold(InboundCall call) {
    text(call);
  }

  static void echo(InboundCall call) {
    if (call.local()) {
      var unused = call.replyLocal(call.localMessage(), false, LoadReport.NONE);
      return;
    }
    ByteBuf message = call.takePayload();
    ByteBuf reply = call.allocator().buffer(message.readableBytes()).writeBytes(message);
    message.release();
    var unused = call.reply(reply, false, LoadReport.NONE);
  }

  static void reply(InboundCall call, String text) {
    if (call.local()) {
      var unused = call.replyLocal(text, false, LoadReport.NONE);
    } else {
      ByteBuf reply = ByteBufUtil.writeUtf8(call.allocator(), text);
      var unused = call.reply(reply, false, LoadReport.NONE);
    }
  }

  /** Returns the message as a string and releases the payload. */
  static String text(InboundCall call) {
    if (call.local()) {
      return String.valueOf(call.localMessage());
    }
    ByteBuf message = call.takePayload();
    try {
      return message.toString(StandardCharsets.UTF_8);
    } finally {
      message.release();
    }
  }
}
