package io.actormesh.runtime.client;

import io.actormesh.router.AttemptResult;
import io.actormesh.router.Endpoint;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.fault.FaultSource;
import io.actormesh.runtime.fault.FaultSource.Fault;
import io.actormesh.runtime.fault.FaultSource.Point;
import io.actormesh.runtime.link.Link;
import io.actormesh.runtime.link.LinkFailure;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.netty.buffer.ByteBuf;
import io.netty.util.ReferenceCountUtil;
import java.util.Objects;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * An attempt that a test refuses, or whose reply it discards. The retry logic receives the same
 * failure as for a restarting instance or a broken connection.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class FaultyAttempt<C> extends CallAttempt<C> {

  private final Point point;
  private final Fault fault;
  private volatile boolean applied;

  private FaultyAttempt(
      Call<C> call, Endpoint endpoint, Link link, Ticker ticker, Point point, Fault fault) {
    super(call, endpoint, link, ticker);
    this.point = point;
    this.fault = fault;
  }

  /** Creates an attempt with the next fault of its operation and key, if there is one. */
  public static <C> CallAttempt<C> of(
      FaultSource faults, Call<C> call, Endpoint endpoint, Link link, Ticker ticker) {
    if (call.target.protocol() != ActorProtocol.INSTANCE
        || (call.delivery == null && isRetry(call))) {
      return new CallAttempt<>(call, endpoint, link, ticker);
    }
    String service = call.target.key().service();
    String key = Objects.toString(call.resolveEntityKey(), "");
    if (call.delivery != null
        && !call.delivery.scope().attempt().isRequest()
        && hasSingleReply(call)) {
      Optional<Point> outage = faults.outage(service, call.operation(), key, !isRetry(call));
      if (outage.isPresent()) {
        return new FaultyAttempt<>(call, endpoint, link, ticker, outage.get(), () -> true);
      }
    }
    if (isRetry(call)) {
      return new CallAttempt<>(call, endpoint, link, ticker);
    }
    // Both points are counted, so that excluding one kind does not move the faults of the other.
    Optional<Fault> refusal;
    Optional<Fault> loss;
    // A loss takes precedence over a refusal, so concurrent calls must not exchange only one of
    // them.
    synchronized (faults) {
      refusal = faults.next(Point.ATTEMPT, service, call.operation(), key);
      loss = faults.next(Point.REPLY, service, call.operation(), key);
    }
    if (loss.isPresent() && hasSingleReply(call)) {
      return new FaultyAttempt<>(call, endpoint, link, ticker, Point.REPLY, loss.get());
    }
    return refusal.isPresent()
        ? new FaultyAttempt<>(call, endpoint, link, ticker, Point.ATTEMPT, refusal.get())
        : new CallAttempt<>(call, endpoint, link, ticker);
  }

  /**
   * Returns whether the attempt is a retry or is made for one. Faults in retries could exhaust the
   * attempts of a correct call, or keep a consumer's key parked.
   */
  private static boolean isRetry(Call<?> call) {
    return call.history.attempts() > 0
        || call.earlierAttempts > 0
        || (call.delivery != null && call.delivery.scope().attempt().failures() > 0);
  }

  private static boolean hasSingleReply(Call<?> call) {
    var operation = call.target.operation();
    return !operation.oneWay() && !operation.streamsArgument() && !operation.streamsReply();
  }

  @Override
  public void send() {
    if (tryApply(Point.ATTEMPT)) {
      ReferenceCountUtil.release(takePayload());
      String detail = "the test kit refused the attempt (seeded fault)";
      fail(AttemptFailure.of(Refusal.of(RefusalReason.INSTANCE_GONE, detail)));
    } else {
      super.send();
    }
  }

  @Override
  void recall() {
    // The link has never seen a refused attempt.
    if (!applied) {
      super.recall();
    }
  }

  @Override
  protected void onReply(ByteBuf payload, boolean error, LoadReport load) {
    if (!tryLoseReply()) {
      super.onReply(payload, error, load);
    }
  }

  @Override
  protected void onLocalReply(Object reply, boolean error, LoadReport load) {
    if (!tryLoseReply()) {
      super.onLocalReply(reply, error, load);
    }
  }

  private boolean tryLoseReply() {
    if (!tryApply(Point.REPLY)) {
      return false;
    }
    onFailed(LinkFailure.BROKEN, true, "the test kit discarded the reply (seeded fault)");
    return true;
  }

  private boolean tryApply(Point current) {
    boolean apply = point == current && !call().isCompleted() && fault.tryApply();
    applied = apply;
    return apply;
  }

  @Override
  public boolean hasInjectedFault() {
    return applied;
  }

  /** Hides the fault from outlier detection, because an ejection would outlast the test. */
  @Override
  AttemptResult resultOf(AttemptFailure failure) {
    return applied ? AttemptResult.UNKNOWN : super.resultOf(failure);
  }
}
