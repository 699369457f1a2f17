package io.actormesh.runtime.ingress.proxy;

import io.actormesh.runtime.external.http.ResponseStream;
import io.actormesh.runtime.external.http.UpstreamFailure;
import io.actormesh.test.PublisherContract;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.function.Consumer;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.FlowAdapters;
import org.reactivestreams.Subscriber;

class ResponseRelayTest extends PublisherContract<ByteString> {

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final SubmissionPublisher<ByteString> source = new SubmissionPublisher<>(tasks::add, 8);
  private final ResponseRelay relay =
      new ResponseRelay(ImmediateEventExecutor.INSTANCE, new Body(), -1, new Events());
  private boolean clientGone;

  @Override
  protected Flow.Publisher<ByteString> open() throws Exception {
    return FlowAdapters.toFlowPublisher(relay);
  }

  @Override
  protected void emit(String text) throws Exception {
    source.submit(ByteString.fromString(text));
  }

  @Override
  protected void end(boolean normally) throws Exception {
    if (normally) {
      source.close();
    } else {
      source.closeExceptionally(new IOException());
    }
  }

  @Override
  protected String read(ByteString element) {
    return element.utf8String();
  }

  @Override
  protected boolean isReleased() {
    return clientGone;
  }

  @Override
  protected void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private final class Body implements ResponseStream {
    @Override
    public void subscribe(Subscriber<? super ByteString> reader) {
      FlowAdapters.toPublisher(source).subscribe(reader);
    }

    @Override
    public void cancel() {}

    @Override
    public void whenEnded(Consumer<@Nullable UpstreamFailure> listener) {}
  }

  private final class Events implements ResponseRelay.Listener {
    @Override
    public void onResponseChunk(ByteString chunk) {}

    @Override
    public void onResponseEnd(HttpHeaders trailers) {
      relay.end(List.of());
    }

    @Override
    public void onResponseFailure(Throwable cause) {
      relay.end(null);
    }

    @Override
    public void onLengthMismatch() {
      relay.end(null);
    }

    @Override
    public void onClientGone() {
      clientGone = true;
    }
  }
}
