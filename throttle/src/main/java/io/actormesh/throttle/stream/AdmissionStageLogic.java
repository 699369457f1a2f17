package io.actormesh.throttle.stream;

import static java.util.Objects.requireNonNull;

import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.Limiter.Outcome;
import io.actormesh.throttle.Work;
import java.util.ArrayDeque;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.SubscriptionWithCancelException.NonFailureCancellation;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.jspecify.annotations.Nullable;

/** The stage logic of {@link Admission}, which emits responses in the order of their requests. */
final class AdmissionStageLogic<I, O> extends WaitingStageLogic {

  private static final int MAX_PENDING = 1024;

  /** A request whose response has not been emitted yet. */
  private static final class Pending<O> {
    final long startedNanos;
    boolean admitted;

    /** The response, or null until the wrapped flow has responded. */
    @Nullable O response;

    Pending(long startedNanos) {
      this.startedNanos = startedNanos;
    }
  }

  private final Admission<I, O> stage;
  private final ArrayDeque<Pending<O>> pending = new ArrayDeque<>();

  /** The pending requests that hold a permit. */
  private final ArrayDeque<Pending<O>> inFlight = new ArrayDeque<>();

  /** The number of the wrapped flow's responses that wait for demand. */
  private int bufferedResponses;

  /** The failure of the wrapped flow, which is emitted after the responses that preceded it. */
  private @Nullable Throwable responseFailure;

  /** Whether the requests ended with a failure, which the wrapped flow will report. */
  private boolean requestsFailed;

  AdmissionStageLogic(Admission<I, O> stage) {
    super(stage.shape(), stage.limiter, stage.clock);
    this.stage = stage;
    setHandler(
        stage.requests,
        new AbstractInHandler() {
          @Override
          public void onPush() {
            decide(grab(stage.requests));
            advance();
          }

          @Override
          public void onUpstreamFinish() {
            complete(stage.admitted);
            advance();
          }

          @Override
          public void onUpstreamFailure(Throwable failure) {
            // The failure is passed to the wrapped flow, which propagates it back to this stage's
            // response inlet.
            requestsFailed = true;
            fail(stage.admitted, failure);
          }
        });
    setHandler(
        stage.admitted,
        new AbstractOutHandler() {
          @Override
          public void onPull() {
            advance();
          }

          @Override
          public void onDownstreamFinish(Throwable cause) {
            // The wrapped flow accepts no more requests but may still emit pending responses.
            requestsFailed |= !(cause instanceof NonFailureCancellation);
            cancel(stage.requests, cause);
          }
        });
    setHandler(
        stage.responses,
        new AbstractInHandler() {
          @Override
          public void onPush() {
            onResponse(grab(stage.responses));
            advance();
          }

          @Override
          public void onUpstreamFinish() {
            releaseUnanswered();
            advance();
          }

          @Override
          public void onUpstreamFailure(Throwable failure) {
            responseFailure = failure;
            releaseUnanswered();
            advance();
          }
        });
    setHandler(
        stage.answers,
        new AbstractOutHandler() {
          @Override
          public void onPull() {
            advance();
          }
        });
  }

  private void decide(I request) {
    if (isClosed(stage.responses)) {
      // The request was pulled before the wrapped flow ended, and cannot get a response.
      return;
    }
    Pending<O> entry = new Pending<>(stage.clock.getAsLong());
    pending.add(entry);
    if (stage.limiter.tryAcquire(Work.ONE, entry.startedNanos) instanceof Refused refused) {
      entry.response =
          requireNonNull(
              stage.refusal.apply(request, refused), "The refusal function returned null");
    } else {
      entry.admitted = true;
      inFlight.add(entry);
      push(stage.admitted, request);
    }
  }

  private void onResponse(O response) {
    Pending<O> entry = inFlight.poll();
    if (entry == null) {
      throw new IllegalStateException(
          "The wrapped flow emitted a response without a pending request");
    }
    entry.response = response;
    bufferedResponses++;
    waiter().release(Outcome.SUCCESS, entry.startedNanos, stage.clock.getAsLong());
  }

  /**
   * Emits the next response if possible. Then stops the stage if no more responses can be emitted,
   * or pulls the inlets. Responses to requests in flight are pulled without demand, so that a slow
   * consumer holds no permits. No request is pulled until the consumer has taken them.
   */
  private void advance() {
    O next = nextResponse();
    if (next != null && isAvailable(stage.answers)) {
      if (pending.remove().admitted) {
        bufferedResponses--;
      }
      push(stage.answers, next);
    }
    if (isClosed(stage.responses)) {
      if (nextResponse() == null) {
        stop();
      }
    } else if (pending.isEmpty() && isClosed(stage.requests) && !requestsFailed) {
      stop();
    } else {
      if (isAvailable(stage.answers) || !inFlight.isEmpty()) {
        pullIfPossible(stage.responses);
      }
      if (isAvailable(stage.admitted) && bufferedResponses == 0 && pending.size() < MAX_PENDING) {
        pullIfPossible(stage.requests);
      }
    }
  }

  private @Nullable O nextResponse() {
    Pending<O> first = pending.peek();
    return first == null ? null : first.response;
  }

  private void stop() {
    if (responseFailure == null) {
      completeStage();
    } else {
      failStage(responseFailure);
    }
  }

  private void pullIfPossible(Inlet<?> inlet) {
    if (!isClosed(inlet) && !hasBeenPulled(inlet)) {
      pull(inlet);
    }
  }

  private void releaseUnanswered() {
    while (!inFlight.isEmpty()) {
      waiter().release(Outcome.IGNORED, inFlight.remove().startedNanos, stage.clock.getAsLong());
    }
  }

  @Override
  public void postStop() {
    try {
      releaseUnanswered();
    } finally {
      super.postStop();
    }
  }
}
