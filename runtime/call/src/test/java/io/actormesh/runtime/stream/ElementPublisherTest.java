package io.actormesh.runtime.stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.test.PublisherContract;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterAll;
import org.reactivestreams.FlowAdapters;

class ElementPublisherTest extends PublisherContract<ByteBuf> {

  private static final ActorTestKit KIT = ActorTestKit.create();
  private final SubmissionPublisher<Object> source = new SubmissionPublisher<>();

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Override
  protected Flow.Publisher<ByteBuf> open() {
    return new ElementPublisher(
        Source.fromPublisher(FlowAdapters.toPublisher(source)),
        new StreamLifecycle("the stream", new StreamObserver() {}),
        new StreamRunner(KIT.system(), "pekko.actor.default-dispatcher"),
        new ElementPublisher.Encoding(new TextCodec(), ByteBufAllocator.DEFAULT, 1024));
  }

  @Override
  protected void emit(String text) {
    await().until(source::hasSubscribers);
    source.submit(text);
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

  private static final class TextCodec implements ElementCodec {
    @Override
    public ByteBuf encode(Object element, ByteBufAllocator allocator, int maxBytes) {
      return Unpooled.copiedBuffer((String) element, UTF_8);
    }

    @Override
    public Object decode(ByteBuf bytes) {
      return bytes.toString(UTF_8);
    }
  }
}
