package io.actormesh.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.time.Timers;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * The NDJSON body of a streamed reply. It requests bytes only while its reader waits for an
 * element, and reports a failure after the elements that precede it. Thread-safe.
 */
final class ReplyStream implements HttpResponse.BodySubscriber<Object> {

  /** The ingress sends heartbeats, so a connection that is silent for this long has been lost. */
  private static final Duration MIN_IDLE_TIMEOUT = Duration.ofMinutes(1);

  private static final String RESTART =
      "A stream is not resumed, so repeat the call if you need the remaining elements.";
  private static final byte[] PROBLEM = "{\"mesh:problem\":".getBytes(UTF_8);

  private final Replies replies;
  private final Timers timers;
  private final Duration idleTimeout;

  /** Whether the end of the body can be distinguished from a lost connection. */
  private final boolean framed;

  private final AtomicBoolean opened = new AtomicBoolean();
  private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
  private final ByteArrayOutputStream partialLine = new ByteArrayOutputStream();
  private final Deque<byte[]> lines = new ArrayDeque<>();
  private @Nullable CompletableFuture<Optional<byte[]>> reader;
  private Timers.Timer idleTimer = () -> {};
  private @Nullable MeshFailure failure;
  private boolean ended;

  /** Lets {@link #toStream} find the body of a source. Derived sources may inherit attributes. */
  private static final class Origin implements Attributes.Attribute {
    final ReplyStream body;
    @Nullable Object source;

    Origin(ReplyStream body) {
      this.body = body;
    }
  }

  ReplyStream(Replies replies, HttpHeaders headers, Timers timers, Duration deadline) {
    this.replies = replies;
    this.timers = timers;
    this.idleTimeout = deadline.compareTo(MIN_IDLE_TIMEOUT) > 0 ? deadline : MIN_IDLE_TIMEOUT;
    this.framed =
        headers
            .firstValue("transfer-encoding")
            .or(() -> headers.firstValue("content-length"))
            .isPresent();
  }

  Source<Object, NotUsed> toSource() {
    Origin origin = new Origin(this);
    Source<Object, NotUsed> source =
        Source.<Object, ReplyStream>unfoldResourceAsync(
                () -> CompletableFuture.completedFuture(open()),
                ReplyStream::next,
                body -> {
                  body.close();
                  return CompletableFuture.completedFuture(Done.getInstance());
                })
            .addAttributes(Attributes.apply(origin));
    origin.source = source;
    return source;
  }

  @SuppressWarnings({
    "unchecked",
    "ReferenceEquality"
  }) // The contract has verified the element type.
  static <T> Stream<T> toStream(Source<T, NotUsed> source) {
    ReplyStream body =
        source
            .getAttributes()
            .getAttribute(Origin.class)
            .filter(origin -> origin.source == source)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "The source is not a reply of an HttpServiceClient (expected: the reply itself, without further operators)"))
            .body
            .open();
    var elements =
        new Spliterators.AbstractSpliterator<T>(Long.MAX_VALUE, Spliterator.ORDERED) {
          @Override
          public boolean tryAdvance(Consumer<? super T> action) {
            Optional<T> element = (Optional<T>) body.await();
            element.ifPresent(action);
            return element.isPresent();
          }
        };
    return StreamSupport.stream(elements, false).onClose(body::close);
  }

  private ReplyStream open() {
    if (opened.getAndSet(true)) {
      throw new IllegalStateException("A streamed reply can be read only once. Repeat the call.");
    }
    return this;
  }

  @SuppressForbidden("the application has chosen to block")
  private Optional<Object> await() {
    try {
      return next().get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (InterruptedException e) {
      close();
      Thread.currentThread().interrupt();
      throw replies.failure(
          FailureCode.CANCELLED, Started.YES, "The reader was interrupted", RESTART);
    }
  }

  /** Returns the next element, or empty at the end. The previous future must have completed. */
  private CompletableFuture<Optional<Object>> next() {
    var line = new CompletableFuture<Optional<byte[]>>();
    synchronized (this) {
      reader = line;
    }
    advance();
    // Pekko would pass on the CompletionException of a dependent stage.
    var element = new CompletableFuture<Optional<Object>>();
    var unused =
        line.thenAccept(bytes -> element.complete(bytes.map(this::decode)))
            .exceptionally(
                error -> {
                  element.completeExceptionally(StageFailures.unwrap(error));
                  return null;
                });
    return element;
  }

  private Object decode(byte[] line) {
    try {
      if (Arrays.mismatch(line, PROBLEM) == PROBLEM.length) {
        var problem = replies.problem(ProblemJson.of(line).get("mesh:problem"), null);
        if (problem.isPresent()) {
          throw Replies.summarize(problem.get(), List.of(), Started.YES, "");
        }
      }
      return replies.decode(line);
    } catch (MeshFailure e) {
      abort(e);
      throw e;
    }
  }

  /** Serves a waiting reader, or requests more bytes for it. */
  private void advance() {
    Runnable action;
    synchronized (this) {
      var waiting = reader;
      if (waiting == null) {
        return;
      }
      idleTimer.cancel();
      byte[] line = lines.poll();
      MeshFailure error = failure;
      if (line != null || ended) {
        reader = null;
        action =
            line == null && error != null
                ? () -> waiting.completeExceptionally(error)
                : () -> waiting.complete(Optional.ofNullable(line));
      } else {
        idleTimer =
            timers.schedule(
                idleTimeout, () -> abort(lost("no bytes for " + idleTimeout.toSeconds() + " s")));
        action =
            () -> {
              var unused = subscription.thenAccept(upstream -> upstream.request(1));
            };
      }
    }
    action.run();
  }

  void close() {
    abort(
        replies.failure(FailureCode.CANCELLED, Started.YES, "The stream has been closed", RESTART));
  }

  private void abort(MeshFailure reason) {
    boolean open;
    synchronized (this) {
      open = !ended;
      lines.clear();
      ended = true;
      failure = reason;
    }
    if (open) {
      // After the end, the connection may already serve another call.
      var unused = subscription.thenAccept(Flow.Subscription::cancel);
    }
    advance();
  }

  private MeshFailure lost(Object reason) {
    return replies.failure(
        FailureCode.ENDPOINT_LOST,
        Started.YES,
        "The streamed reply was cut off: " + reason,
        RESTART);
  }

  @Override
  public CompletionStage<Object> getBody() {
    return CompletableFuture.completedFuture(this);
  }

  @Override
  public void onSubscribe(Flow.Subscription upstream) {
    subscription.complete(upstream);
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    synchronized (this) {
      for (ByteBuffer buffer : buffers) {
        while (buffer.hasRemaining() && !ended) {
          byte next = buffer.get();
          if (next != '\n') {
            partialLine.write(next);
          } else if (partialLine.size() > 0) {
            lines.add(partialLine.toByteArray());
            partialLine.reset();
          }
        }
      }
    }
    advance();
  }

  @Override
  public void onError(Throwable error) {
    end(lost(error));
  }

  @Override
  public void onComplete() {
    end(
        framed && partialLine.size() == 0
            ? null
            : lost("the response has no final chunk or line break"));
  }

  private void end(@Nullable MeshFailure reason) {
    synchronized (this) {
      failure = ended ? failure : reason;
      ended = true;
    }
    advance();
  }
}
