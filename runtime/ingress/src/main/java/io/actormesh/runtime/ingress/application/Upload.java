package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.connection.FlowStage;
import io.actormesh.runtime.ingress.problem.BodyProblems;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.request.RequestHead;
import io.actormesh.runtime.ingress.request.TransferAllowance;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.RequestEntity;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The stage through which a route reads a streamed request body. It charges the body to the memory
 * budget and fails the request if the client is too slow. If the route stops reading, the stage
 * discards the rest of the body, so that the client can receive the response.
 */
final class Upload extends FlowStage<ByteString, ByteString> {

  private static final Duration MEMORY_POLL_INTERVAL = Duration.ofMillis(50);

  /** The number of polls, two minutes in total, after which a request fails for lack of memory. */
  private static final int MAX_MEMORY_POLLS = 2_400;

  private final AtomicBoolean claimed = new AtomicBoolean();
  private final CompletableFuture<Done> aborted = new CompletableFuture<>();
  private final CompletableFuture<Done> ended = new CompletableFuture<>();
  private final ApplicationExchange request;
  private final RequestEntity entity;
  private final TransferAllowance allowance;
  private final Duration timeout;
  private final Runnable onProgress;
  private final Consumer<Throwable> failRequest;

  Upload(
      RouteEnvironment environment,
      ApplicationExchange request,
      Runnable onProgress,
      Consumer<Throwable> failRequest) {
    this.request = request;
    this.entity = request.exchange.request.entity();
    this.allowance = new TransferAllowance(environment.settings(), environment.ticker());
    this.timeout = environment.settings().requests().bodyTimeout();
    this.onProgress = onProgress;
    this.failRequest = failRequest;
  }

  /** Returns the body, which can be read only once. */
  Source<ByteString, NotUsed> source() {
    // Subscribing sends "100 Continue", so it is deferred until the route pulls. The map stage
    // carries the attribute that reduces the read-ahead from 16 chunks to 2.
    return Source.lazySource(
            () ->
                entity
                    .getDataBytes()
                    .map(chunk -> chunk)
                    .addAttributes(Attributes.inputBuffer(2, 2)))
        .via(request.uploadTransfer())
        .via(this)
        .mapMaterializedValue(value -> NotUsed.getInstance());
  }

  /** Fails the route's stream, and discards the rest of the body. */
  void abort() {
    aborted.complete(Done.done());
  }

  /**
   * Returns a stage that completes when the response should be sent. Discards the body if the route
   * has not started to read it.
   */
  CompletionStage<?> finish() {
    return claimed.compareAndSet(false, true) ? request.discardBody() : ended;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic(claimed.compareAndSet(false, true));
  }

  private final class Logic extends TimerGraphStageLogic {

    private final boolean firstReader;
    private boolean reading;
    private long discardedBytes;
    private int memoryPolls;

    /** The chunk that waits for memory, or null. */
    private @Nullable ByteString waiting;

    Logic(boolean firstReader) {
      super(shape);
      this.firstReader = firstReader;
      setHandlers(
          in,
          out,
          new AbstractInOutHandler() {
            @Override
            public void onPull() {
              if (!reading) {
                reading = true;
                request.onBodyStart();
              }
              scheduleOnce(in, allowance.startWaiting());
              pull(in);
            }

            @Override
            public void onPush() {
              if (isClosed(out)) {
                discard(grab(in));
              } else {
                deliver(grab(in));
              }
            }

            @Override
            public void onUpstreamFinish() {
              if (waiting == null) {
                endBody();
              }
            }

            @Override
            public void onUpstreamFailure(Throwable failure) {
              InvalidRequestException problem =
                  new InvalidRequestException(BodyProblems.of(failure));
              failRequest.accept(problem);
              failStage(problem);
            }

            @Override
            public void onDownstreamFinish(Throwable cause) {
              request.onBodyEnd();
              startDiscarding();
            }
          });
    }

    @Override
    public void preStart() {
      if (firstReader) {
        AsyncCallback<Done> onAborted = createAsyncCallback(done -> failRoute(alreadyCompleted()));
        var unused = aborted.thenAccept(onAborted::invoke);
      } else if (aborted.isDone()) {
        failStage(alreadyCompleted());
      } else {
        failStage(
            new IllegalStateException(
                "A streamed request body can be read only once, and only before the route"
                    + " responds. Use toStrictEntity to read it more than once"));
      }
    }

    private void deliver(ByteString chunk) {
      cancelTimer(in);
      allowance.stopWaiting();
      allowance.add(chunk.size());
      try {
        request.onBodyChunk(chunk);
      } catch (InvalidRequestException tooLarge) {
        reject(tooLarge);
        return;
      }
      pushWhenCharged(chunk);
    }

    /** Waits for memory, because a client cannot safely retry a request whose route has started. */
    private void pushWhenCharged(ByteString chunk) {
      onProgress.run();
      if (request.tryChargeBody()) {
        waiting = null;
        push(out, chunk);
        if (isClosed(in)) {
          endBody();
        }
      } else if (++memoryPolls > MAX_MEMORY_POLLS) {
        reject(new InvalidRequestException(request.streamedBody().exhausted()));
      } else {
        waiting = chunk;
        scheduleOnce(in, MEMORY_POLL_INTERVAL);
      }
    }

    private void endBody() {
      request.streamedBody().onEnd();
      request.onBodyEnd();
      completeStage();
    }

    private void reject(InvalidRequestException problem) {
      failRequest.accept(problem);
      failRoute(problem);
    }

    private void failRoute(Throwable failure) {
      if (!isClosed(out)) {
        fail(out, failure);
        startDiscarding();
      }
    }

    private void startDiscarding() {
      waiting = null;
      RequestHead head = request.exchange.head;
      if (!reading && head.expectsContinue() && !head.http2()) {
        // The client has not received "100 Continue", so it uploads nothing.
        completeStage();
        return;
      }
      if (entity.getContentLengthOption().orElse(0) > request.maxDiscardedBytes()) {
        ended.complete(Done.done());
      }
      scheduleOnce(in, timeout);
      if (!hasBeenPulled(in)) {
        tryPull(in);
      }
    }

    private void discard(ByteString chunk) {
      discardedBytes += chunk.size();
      if (discardedBytes > request.maxDiscardedBytes()) {
        completeStage();
      } else {
        pull(in);
      }
    }

    @Override
    public void onTimer(Object key) {
      if (isClosed(out)) {
        completeStage();
        return;
      }
      if (waiting != null) {
        pushWhenCharged(waiting);
        return;
      }
      InvalidRequestException problem = new InvalidRequestException(BodyProblems.timedOut(timeout));
      failRequest.accept(problem);
      ended.complete(Done.done());
      failRoute(problem);
    }

    @Override
    public void postStop() {
      if (firstReader) {
        ended.complete(Done.done());
      }
    }
  }

  private static InvalidRequestException alreadyCompleted() {
    return new InvalidRequestException(
        ProblemDetails.of(FailureCode.CANCELLED, "The request has already failed or timed out."));
  }
}
