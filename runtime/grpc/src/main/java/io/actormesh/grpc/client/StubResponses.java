package io.actormesh.grpc.client;

import static java.util.Objects.requireNonNullElse;

import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.ByteArrayInputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** Passes the response of a call to a stub's listener, one event at a time. Thread-safe. */
final class StubResponses<R> implements Subscriber<byte[]> {

  /** Completes as soon as the outcome is known, which may be before the listener learns of it. */
  final CompletableFuture<Status> closed = new CompletableFuture<>();

  volatile Supplier<HttpHeaders> trailers = () -> EmptyHttpHeaders.INSTANCE;

  private final MethodDescriptor<?, R> method;
  private final ClientCall.Listener<R> listener;
  private final Executor executor;
  private final CompletableFuture<Subscription> subscription = new CompletableFuture<>();
  private final AtomicReference<CompletableFuture<Done>> lastEvent =
      new AtomicReference<>(CompletableFuture.completedFuture(Done.done()));

  // Only the events access these fields.
  private @Nullable Status listenerFailure;
  private boolean ended;

  StubResponses(MethodDescriptor<?, R> method, ClientCall.Listener<R> listener, Executor executor) {
    this.method = method;
    this.listener = listener;
    this.executor = executor;
  }

  void request(int count) {
    var unused = subscription.thenAccept(source -> source.request(count));
  }

  void onReady() {
    signal(listener::onReady);
  }

  void onHeaders(HttpHeaders headers) {
    signal(() -> listener.onHeaders(StubValues.metadata(headers)));
  }

  void close(Status status) {
    if (closed.complete(status)) {
      var unused = subscription.thenAccept(Subscription::cancel);
      enqueue(
          () -> {
            ended = true;
            listener.onClose(
                requireNonNullElse(listenerFailure, status), StubValues.metadata(trailers.get()));
          });
    }
  }

  @Override
  public void onSubscribe(Subscription source) {
    subscription.complete(source);
  }

  @Override
  public void onNext(byte[] message) {
    signal(() -> listener.onMessage(method.parseResponse(new ByteArrayInputStream(message))));
  }

  @Override
  public void onError(Throwable failure) {
    close(StubValues.status(failure));
  }

  @Override
  public void onComplete() {
    close(Status.OK);
  }

  private void signal(Runnable event) {
    enqueue(
        () -> {
          try {
            if (!ended && listenerFailure == null) {
              event.run();
            }
          } catch (RuntimeException | Error e) {
            Status failed =
                Status.CANCELLED.withDescription("Failed to process a response").withCause(e);
            listenerFailure = failed;
            close(failed);
          }
        });
  }

  private void enqueue(Runnable event) {
    var done = new CompletableFuture<Done>();
    var unused =
        lastEvent
            .getAndSet(done)
            .thenRunAsync(event, executor)
            .whenComplete((result, failure) -> done.complete(Done.done()));
  }
}
