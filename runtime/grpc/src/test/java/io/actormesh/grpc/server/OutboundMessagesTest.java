package io.actormesh.grpc.server;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.LoadedSettings;
import io.actormesh.runtime.ingress.stream.StreamSettings;
import io.actormesh.runtime.telemetry.StreamEnd;
import io.actormesh.test.PublisherContract;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Flow;
import org.apache.pekko.util.ByteString;
import org.reactivestreams.FlowAdapters;

class OutboundMessagesTest extends PublisherContract<ByteString> {

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final CallScope call =
      new CallScope(channel.eventLoop()) {
        @Override
        void fail(Throwable failure) {
          abort(StreamEnd.FAILED, failure);
        }

        @Override
        void abort(StreamEnd outcome, Throwable failure) {
          var unused = close();
        }
      };
  private final OutboundMessages body =
      new OutboundMessages(
          call,
          StreamSettings.of(
              LoadedSettings.load(ConfigFactory.load(), Map.of(), new Findings()).settings()),
          Ticker.system(),
          () -> {});

  @Override
  protected Flow.Publisher<ByteString> open() {
    return FlowAdapters.toFlowPublisher(body);
  }

  @Override
  protected void emit(String text) {
    body.send(ByteString.fromString(text));
  }

  @Override
  protected void end(boolean normally) {
    body.end(normally ? null : new IOException());
  }

  @Override
  protected String read(ByteString element) {
    return element.utf8String();
  }

  @Override
  protected boolean isReleased() {
    return !call.isOpen();
  }

  @Override
  protected void runTasks() {
    channel.runPendingTasks();
  }
}
