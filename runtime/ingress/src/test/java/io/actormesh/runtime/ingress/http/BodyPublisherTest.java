package io.actormesh.runtime.ingress.http;

import io.actormesh.test.PublisherContract;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Flow;
import org.reactivestreams.FlowAdapters;

class BodyPublisherTest extends PublisherContract<String> {

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final BodyPublisher<String> body =
      new BodyPublisher<>(tasks::add, String::length, new Input());
  private int buffered;

  @Override
  protected Flow.Publisher<String> open() throws Exception {
    return FlowAdapters.toFlowPublisher(body);
  }

  @Override
  protected void emit(String text) throws Exception {
    body.publish(text);
  }

  @Override
  protected void end(boolean normally) throws Exception {
    if (normally) {
      body.complete();
    } else {
      body.fail(new IOException());
    }
  }

  @Override
  protected String read(String element) {
    return element;
  }

  @Override
  protected boolean isReleased() {
    return buffered == 0;
  }

  @Override
  protected void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private final class Input implements BodyPublisher.Input {
    @Override
    public void onBuffered(int bytes) {
      buffered += bytes;
    }

    @Override
    public void onConsumed(int bytes) {
      buffered -= bytes;
    }
  }
}
