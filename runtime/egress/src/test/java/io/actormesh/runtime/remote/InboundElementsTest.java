package io.actormesh.runtime.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.actormesh.test.PublisherContract;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Flow;

class InboundElementsTest extends PublisherContract<ByteBuf> {

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final InboundElements elements =
      new InboundElements(new FrameOutput(tasks::add, () -> {}));

  @Override
  protected Flow.Publisher<ByteBuf> open() throws Exception {
    return elements;
  }

  @Override
  protected void emit(String text) throws Exception {
    elements.onElement(text.getBytes(UTF_8));
  }

  @Override
  protected void end(boolean normally) throws Exception {
    elements.end(normally ? null : new StreamFailure(StreamFault.LOST, ""));
  }

  @Override
  protected String read(ByteBuf element) {
    String text = element.toString(UTF_8);
    element.release();
    return text;
  }

  @Override
  protected boolean isReleased() {
    return elements.isEnded() && elements.bufferedBytes() == 0;
  }

  @Override
  protected void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }
}
