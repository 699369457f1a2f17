package io.actormesh.runtime.ingress.proxy;

import io.actormesh.test.PublisherContract;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import org.apache.pekko.util.ByteString;
import org.reactivestreams.FlowAdapters;

class ProxyRequestBodyTest extends PublisherContract<ByteString> {
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final SubmissionPublisher<ByteString> source = new SubmissionPublisher<>(tasks::add, 8);
  private final ProxyRequestBody body =
      new ProxyRequestBody(
          ImmediateEventExecutor.INSTANCE, new Events(), () -> EmptyHttpHeaders.INSTANCE);

  @Override
  protected Flow.Publisher<ByteString> open() {
    var unused = body.endPrefetch();
    FlowAdapters.toPublisher(source).subscribe(body);
    return FlowAdapters.toFlowPublisher(body);
  }

  @Override
  protected void emit(String text) {
    source.submit(ByteString.fromString(text));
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
  protected String read(ByteString element) {
    return element.utf8String();
  }

  @Override
  protected boolean isReleased() {
    // The body stays open for the next attempt.
    return body.isReplayable();
  }

  @Override
  protected void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  /** Returns no signal, because the listener cancels the whole call. */
  @Override
  protected String signalOfFailure() {
    return "";
  }

  private static final class Events implements ProxyRequestBody.Listener {
    @Override
    public void onRequestChunk(int bytes) {}

    @Override
    public void onRequestEnd() {}

    @Override
    public void onRequestFailure(Throwable cause) {}
  }
}
