package io.actormesh.runtime.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.test.PublisherContract;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Flow;
import org.apache.pekko.util.ByteString;
import org.reactivestreams.FlowAdapters;

class FrameOutputTest extends PublisherContract<ByteString> {
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final FrameOutput output = new FrameOutput(tasks::add, () -> {});

  @Override
  protected Flow.Publisher<ByteString> open() {
    return FlowAdapters.toFlowPublisher(output);
  }

  @Override
  protected void emit(String text) {
    output.send(ClusterFrame.CREDIT, text.getBytes(UTF_8));
  }

  @Override
  protected void end(boolean normally) {
    if (normally) {
      output.end();
    } else {
      output.end(new IOException());
    }
  }

  @Override
  protected String read(ByteString frame) {
    return frame.takeRight(1).utf8String();
  }

  @Override
  protected boolean isReleased() {
    return output.pendingBytes() == 0;
  }

  @Override
  protected void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }
}
