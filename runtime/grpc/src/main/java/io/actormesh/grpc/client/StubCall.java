package io.actormesh.grpc.client;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** One call of a stub. As in grpc-java, only {@link #request} is thread-safe. */
final class StubCall<Q, R> extends ClientCall<Q, R> {

  /** The scheduler's range is limited, and a longer deadline is as good as none. */
  private static final long MAX_DEADLINE_NANOS = TimeUnit.DAYS.toNanos(100);

  private final MethodDescriptor<Q, R> method;
  private final CallOptions options;
  private final StubTransport transport;
  private final ActorSystem<?> system;
  private final Context context = Context.current();
  private final StubRequests requests = new StubRequests(() -> responses().onReady());
  private volatile @Nullable StubResponses<R> responses;
  private Map<String, List<String>> metadata = Map.of();
  private @Nullable ByteString message;

  StubCall(
      MethodDescriptor<Q, R> method,
      CallOptions options,
      StubTransport transport,
      ActorSystem<?> system) {
    this.method = method;
    this.options = options;
    this.transport = transport;
    this.system = system;
  }

  @Override
  public void start(ClientCall.Listener<R> listener, Metadata headers) {
    Executor executor =
        requireNonNullElse(
            options.getExecutor(), system.dispatchers().lookup(DispatcherSelector.blocking()));
    var started = new StubResponses<>(method, listener, context.fixedContextExecutor(executor));
    responses = started;
    metadata = StubValues.entries(headers);
    if (options.getCredentials() != null) {
      started.close(
          Status.UNAUTHENTICATED.withDescription(
              "This channel does not support CallCredentials. Add the metadata with a"
                  + " ClientInterceptor."));
    }
    watchCancellation(started);
    if (streamsRequest()) {
      begin();
      started.onReady();
    }
  }

  private void watchCancellation(StubResponses<R> started) {
    Context.CancellationListener onCancelled =
        ended -> started.close(requireNonNull(Contexts.statusFromCancelled(ended)));
    context.addListener(onCancelled, Runnable::run);
    Duration time = remaining();
    Runnable expire =
        () -> started.close(Status.DEADLINE_EXCEEDED.withDescription("The deadline has expired."));
    Cancellable timer =
        time == null
            ? null
            : system.scheduler().scheduleOnce(time, expire, system.executionContext());
    var unused =
        started.closed.thenRun(
            () -> {
              requests.abort();
              context.removeListener(onCancelled);
              if (timer != null) {
                timer.cancel();
              }
            });
  }

  private @Nullable Duration remaining() {
    return Stream.of(options.getDeadline(), context.getDeadline())
        .filter(Objects::nonNull)
        .map(deadline -> deadline.timeRemaining(TimeUnit.NANOSECONDS))
        .min(Long::compare)
        .map(nanos -> Duration.ofNanos(Math.min(MAX_DEADLINE_NANOS, Math.max(1, nanos))))
        .orElse(null);
  }

  private void begin() {
    StubResponses<R> target = responses();
    if (target.closed.isDone()) {
      return;
    }
    try {
      var request =
          new StubTransport.Request(
              method,
              metadata,
              remaining(),
              requireNonNullElse(message, ByteString.emptyByteString()),
              streamsRequest() ? requests.source() : null,
              target::onHeaders,
              trailers -> target.trailers = trailers);
      var unused = transport.start(request).runWith(Sink.fromSubscriber(target), system);
    } catch (RuntimeException e) {
      target.onError(e);
    }
  }

  @Override
  public void sendMessage(Q value) {
    try (InputStream in = method.streamRequest(value)) {
      if (streamsRequest()) {
        requests.add(Optional.of(in.readAllBytes()));
      } else if (message == null) {
        message = ByteString.fromArrayUnsafe(in.readAllBytes());
      } else {
        cancel("The method takes only one request message.", null);
      }
    } catch (IOException e) {
      cancel("Failed to serialize a request message.", e);
    }
  }

  @Override
  public void halfClose() {
    if (streamsRequest()) {
      requests.add(Optional.empty());
    } else if (message == null) {
      cancel("The call has no request message.", null);
    } else {
      begin();
    }
  }

  @Override
  public void request(int count) {
    if (count > 0) {
      responses().request(count);
    }
  }

  @Override
  public boolean isReady() {
    return requests.isReady();
  }

  @Override
  public void cancel(@Nullable String reason, @Nullable Throwable cause) {
    if (responses != null) {
      responses().close(Status.CANCELLED.withDescription(reason).withCause(cause));
    }
  }

  private boolean streamsRequest() {
    return !method.getType().clientSendsOneMessage();
  }

  private StubResponses<R> responses() {
    return requireNonNull(responses, "The call has not been started");
  }
}
