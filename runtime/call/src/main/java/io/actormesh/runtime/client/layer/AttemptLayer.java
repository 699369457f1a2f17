package io.actormesh.runtime.client.layer;

import io.actormesh.router.Endpoint;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.Call;
import io.actormesh.runtime.client.CallAttempt;
import io.actormesh.runtime.client.CallLayer;
import io.actormesh.runtime.client.ClientEnvironment;
import io.actormesh.runtime.client.Hedging;
import io.actormesh.runtime.client.MajorityCheck;
import io.actormesh.runtime.client.NoEndpointFailure;
import io.actormesh.runtime.client.VersionFilter;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.LimitReached;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.link.Link;
import io.netty.buffer.ByteBufAllocator;
import java.util.Optional;
import java.util.function.Function;

/**
 * The innermost layer, which picks an endpoint and sends the call over the link to that endpoint.
 */
sealed class AttemptLayer implements CallLayer permits FaultyAttemptLayer {

  private final Ticker ticker;
  private final Function<Endpoint, Link> links;
  private final MajorityCheck majority;
  private final ByteBufAllocator buffers;
  private final boolean encodesLocalCalls;
  private final Hedging hedging;
  private final boolean waitForEndpoint;

  /**
   * Creates the layer.
   *
   * @param waitForEndpoint whether a call may wait if no endpoint is available
   */
  AttemptLayer(
      Ticker ticker,
      ClientEnvironment.Routing routing,
      ClientEnvironment.Encoding encoding,
      Hedging hedging,
      boolean waitForEndpoint) {
    this.hedging = hedging;
    this.waitForEndpoint = waitForEndpoint;
    this.ticker = ticker;
    this.links = routing.links();
    this.majority = new MajorityCheck(routing);
    this.buffers = encoding.buffers();
    this.encodesLocalCalls = encoding.encodesLocalCalls();
  }

  @Override
  public void enter(Call<?> call, NextLayer next) {
    if (call.idempotency != null && call.idempotency.rejectIfInvalid()) {
      return;
    }
    if (majority.rejects(call)) {
      majority.fail(call);
      return;
    }
    call.preparePick(ticker.nowNanos());
    Optional<Endpoint> picked = VersionFilter.pick(call);
    if (picked.isPresent()) {
      send(call, picked.get());
    } else if (rejectIfKeyInvalid(call) || VersionFilter.failIfUnknownEverywhere(call)) {
      return;
    } else if (waitForEndpoint
        && !call.given.followsAnother()
        && call.target.waiting().shouldWait(call)) {
      call.target.waiting().add(call, resumed -> enter(resumed, next));
    } else if (!call.endpointsExhausted()) {
      NoEndpointFailure.fail(
          call, call.target.route().endpoints(), majority.explainMissingEndpoint(), null);
    }
  }

  /**
   * Fails a call if its entity key is missing or invalid, or if it has a key although the service
   * is not keyed, because no endpoint could serve it. Returns whether the key was invalid.
   */
  private static boolean rejectIfKeyInvalid(Call<?> call) {
    Optional<String> problem = call.target.route().validateKey(call);
    problem.ifPresent(
        description ->
            call.fail(
                FailureCode.BAD_REQUEST,
                Started.NO,
                "Invalid entity key: " + description + ".",
                null));
    return problem.isPresent();
  }

  private <C> void send(Call<C> call, Endpoint endpoint) {
    if ((call.idempotency != null && !call.idempotency.admit(endpoint))
        || (call.delivery != null && !call.delivery.admit(call, endpoint))) {
      return;
    }
    try {
      if (!endpoint.info().local() || encodesLocalCalls) {
        call.encode(endpoint, buffers);
        if (call.target.limits().rejectIfPayloadExceedsShare(call)) {
          return;
        }
      }
    } catch (CodecException e) {
      String message = String.valueOf(e.getMessage());
      if (e.problem() == CodecException.Problem.TOO_LARGE) {
        LimitReached limit = new LimitReached("max-payload", call.service.maxPayload(), false);
        call.fail(FailureCode.TOO_LARGE, Started.NO, message, null, limit);
      } else {
        call.fail(FailureCode.NOT_SERIALIZABLE, Started.NO, message, null);
      }
      return;
    }
    Link link = links.apply(endpoint);
    CallAttempt<C> attempt = newAttempt(call, endpoint, link, ticker);
    if (!attempt.start()) {
      return;
    }
    if (call.policy.hedgePercentile() != 0) {
      hedging.arm(attempt);
    }
    attempt.send();
  }

  <C> CallAttempt<C> newAttempt(Call<C> call, Endpoint endpoint, Link link, Ticker clock) {
    return new CallAttempt<>(call, endpoint, link, clock);
  }
}
