package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.ingress.connection.RequestClient;
import io.actormesh.runtime.ingress.problem.BodyProblems;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.SinkShape;
import org.apache.pekko.stream.stage.AbstractGraphStageWithMaterializedValue;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.apache.pekko.util.ByteStringBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Collects a request body, subject to a size limit and a minimum rate. If the body is rejected, the
 * rest of it is still read and discarded, because a client may lose the response if the connection
 * is closed during its upload. An upstream stage limits the number of discarded bytes.
 */
public final class BodyCollector
    extends AbstractGraphStageWithMaterializedValue<
        SinkShape<ByteString>, CompletionStage<byte[]>> {

  /**
   * The estimated heap overhead of each chunk, in bytes. The overhead dominates memory use if a
   * client sends one byte at a time.
   */
  static final int BYTES_PER_CHUNK = 64;

  private final Inlet<ByteString> in = Inlet.create("BodyCollector.in");
  private final SinkShape<ByteString> shape = SinkShape.of(in);
  private final int limit;
  private final TransferAllowance allowance;
  private final RequestClient client;

  private final BodyReservation reservation;

  BodyCollector(
      int limit, TransferAllowance allowance, RequestClient client, BodyReservation reservation) {
    this.reservation = reservation;
    this.limit = limit;
    this.allowance = allowance;
    this.client = client;
  }

  @Override
  public SinkShape<ByteString> shape() {
    return shape;
  }

  @Override
  public Pair<GraphStageLogic, CompletionStage<byte[]>> createLogicAndMaterializedValuePair(
      Attributes attributes) {
    Logic logic = new Logic();
    return Pair.create(logic, logic.body);
  }

  private final class Logic extends TimerGraphStageLogic {

    private final CompletableFuture<byte[]> body = new CompletableFuture<>();
    private ByteStringBuilder collected = ByteString.createBuilder();
    private boolean timedOut;

    /**
     * The error to report when the body has been fully read, or null. The error is deferred because
     * responding earlier would close an HTTP/1.1 connection.
     */
    private @Nullable ProblemDetails rejection;

    private long occupiedBytes;

    Logic() {
      super(shape);
      setHandler(
          in,
          new AbstractInHandler() {
            @Override
            public void onPush() {
              append(grab(in));
              pull(in);
            }

            @Override
            public void onUpstreamFinish() {
              if (rejection != null) {
                reject(BodyProblems.clientDisconnected());
              } else {
                body.complete(collected.result().toArrayUnsafe());
              }
              completeStage();
            }

            @Override
            public void onUpstreamFailure(Throwable failure) {
              reject(BodyProblems.of(failure));
              completeStage();
            }
          });
    }

    @Override
    public void preStart() {
      scheduleOnce(this, allowance.startWaiting());
      pull(in);
    }

    @Override
    public void postStop() {
      reject(BodyProblems.clientDisconnected());
    }

    @Override
    public void onTimer(Object key) {
      if (timedOut) {
        completeStage();
        return;
      }
      long remainingNanos = allowance.remainingWaitNanos();
      if (remainingNanos > 0) {
        scheduleOnce(this, Duration.ofNanos(remainingNanos));
        return;
      }
      timedOut = true;
      reject(BodyProblems.timedOut(allowance.maxPause()));
      // Allow one more timeout period for discarding the rest of the body, so that the client can
      // receive the response.
      scheduleOnce(this, allowance.maxPause());
    }

    private void append(ByteString bytes) {
      if (rejection != null || body.isDone()) {
        return;
      }
      occupiedBytes += bytes.size() + BYTES_PER_CHUNK;
      if (collected.length() + bytes.size() > limit) {
        rejectAtEnd(RequestBody.tooLarge(limit));
      } else if (!reservation.tryResize(occupiedBytes)) {
        rejectAtEnd(reservation.exhausted());
      } else {
        collected.append(bytes);
        allowance.onChunk(bytes.size());
        client.restartTimeout();
      }
    }

    private void rejectAtEnd(ProblemDetails problem) {
      rejection = problem;
      collected = ByteString.createBuilder();
      var unused = reservation.tryResize(0);
    }

    private void reject(ProblemDetails fallback) {
      ProblemDetails problem = rejection == null ? fallback : rejection;
      if (body.completeExceptionally(new InvalidRequestException(problem))) {
        collected = ByteString.createBuilder();
      }
    }
  }
}
