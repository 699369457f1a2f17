package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.stream.BufferedPublisher;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.function.ToIntFunction;

/**
 * Publishes the body chunks or WebSocket messages that a client sends. Supports one subscriber, and
 * drops elements that arrive after the subscriber has canceled. {@link #publish}, {@link #complete}
 * and {@link #fail} must be called on the connection's event loop.
 */
final class BodyPublisher<T> extends BufferedPublisher<T> {

  /** The source of the elements, which uses these callbacks to apply backpressure to the client. */
  interface Input {

    /** Called when the subscriber signals demand for the first time. */
    default void onFirstDemand() {}

    /** Called when the given number of bytes has been added to the buffer. */
    void onBuffered(int bytes);

    /** Called when the given number of bytes has been removed from the buffer. */
    void onConsumed(int bytes);
  }

  private final Executor loop;
  private final ToIntFunction<T> size;
  private final Input input;
  private final Deque<T> buffer = new ArrayDeque<>(4);
  private boolean demandSignaled;

  /**
   * Creates a publisher.
   *
   * @param loop the connection's event loop
   * @param size returns the size of an element in bytes
   */
  BodyPublisher(Executor loop, ToIntFunction<T> size, Input input) {
    this.loop = loop;
    this.size = size;
    this.input = input;
  }

  void publish(T element) {
    int bytes = size.applyAsInt(element);
    input.onBuffered(bytes);
    if (isTerminated()) {
      input.onConsumed(bytes);
    } else {
      buffer.add(element);
      deliver();
    }
  }

  void complete() {
    end(null);
  }

  void fail(Throwable cause) {
    end(cause);
  }

  @Override
  protected void onLoop(Runnable task) {
    LoopTasks.submit(loop, task);
  }

  @Override
  protected boolean isEmpty() {
    return buffer.isEmpty();
  }

  @Override
  protected T take() {
    T element = buffer.remove();
    input.onConsumed(size.applyAsInt(element));
    return element;
  }

  @Override
  protected void onRequest() {
    if (!demandSignaled) {
      demandSignaled = true;
      input.onFirstDemand();
    }
  }

  @Override
  protected void onCancel() {
    while (!buffer.isEmpty()) {
      input.onConsumed(size.applyAsInt(buffer.remove()));
    }
  }
}
