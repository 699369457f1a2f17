package io.actormesh.runtime.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import io.actormesh.test.PublisherContract;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import org.junit.jupiter.api.AfterAll;

class StreamReaderTest extends PublisherContract<ByteBuf> {

  private static final NettyNode SERVER =
      new NettyNode("server", 11, settings -> settings, MembershipGate.allowAll());
  private static final NettyNode CLIENT =
      new NettyNode("client", 12, settings -> settings, MembershipGate.allowAll());
  private final SubmissionPublisher<ByteBuf> source = new SubmissionPublisher<>();

  @AfterAll
  static void stop() {
    CLIENT.close();
    SERVER.close();
  }

  @Override
  protected Flow.Publisher<ByteBuf> open() {
    SERVER.handler.setBehavior(call -> LinkStreamContract.replyStream(call, source));
    TestCall call = TestCall.echo("give");
    link().send(call);
    await().until(() -> call.stream() != null);
    return requireNonNull(call.stream());
  }

  @Override
  protected void emit(String text) {
    await().until(source::hasSubscribers);
    source.submit(Unpooled.copiedBuffer(text, UTF_8));
  }

  @Override
  protected void end(boolean normally) {
    if (normally) {
      source.close();
    } else {
      source.closeExceptionally(new IOException());
    }
  }

  @Override
  protected String read(ByteBuf element) {
    String text = element.toString(UTF_8);
    element.release();
    return text;
  }

  @Override
  protected boolean isReleased() {
    return !source.hasSubscribers();
  }

  private static Link link() {
    return CLIENT.transport().to(SERVER.peerAt(SERVER.transport().boundPort()));
  }
}
