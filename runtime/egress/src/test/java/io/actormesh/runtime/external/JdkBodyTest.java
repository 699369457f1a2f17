package io.actormesh.runtime.external;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.test.PublisherContract;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import org.apache.pekko.util.ByteString;
import org.reactivestreams.FlowAdapters;

class JdkBodyTest extends PublisherContract<ByteString> {
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final SubmissionPublisher<ByteBuffer> source = new SubmissionPublisher<>(tasks::add, 8);

  @Override
  protected Flow.Publisher<ByteString> open() {
    return FlowAdapters.toFlowPublisher(new JdkBody(source, tasks::add));
  }

  @Override
  protected void emit(String text) {
    source.submit(UTF_8.encode(text));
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
    return !source.hasSubscribers();
  }

  @Override
  protected void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }
}
