package io.actormesh.throttle.stream;

import static java.util.Objects.requireNonNull;

import io.actormesh.throttle.Limiter;
import io.actormesh.throttle.Work;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.InHandler;
import org.apache.pekko.stream.stage.OutHandler;
import org.jspecify.annotations.Nullable;

/**
 * A variant of Pekko's {@code throttle} whose rate is controlled by a limiter, which other streams
 * and other code may share. The stage backpressures the source and never drops an element.
 *
 * <p>Streams that wait for the same limiter take turns, and notice a changed limit within 100 ms.
 * Pekko's scheduler has a resolution of 10 ms by default, so the elements that became due since its
 * last tick are emitted together, even if they exceed the burst. A stream that is idle or
 * backpressured saves up at most the burst.
 *
 * <p>As with {@code throttle}, a negative cost or an exception from the cost function fails the
 * stream, regardless of the supervision strategy.
 *
 * <p>After a pause of the JVM, a waiting stream catches up on at most 1 second. Being idle or
 * backpressured for more than 10 ms ends the catch-up. After a rejection for overload, as by {@link
 * io.actormesh.throttle.ClientThrottle}, a stream may notice a changed limit only after 1 second. A
 * stream that stops gives up its turns and its unused permits.
 *
 * <p>An element that costs more than the burst passes when the full burst is available. The next
 * elements wait for the excess, even if they cost 0. With a rate and a burst of 100, an element
 * that costs 300 delays the next one by at least 2 seconds.
 */
public final class RateLimit<T> extends GraphStage<FlowShape<T, T>> {

  private final Limiter limiter;
  private final int caller;
  private final ToLongFunction<T> cost;
  private final LongSupplier clock;
  private final Inlet<T> in = Inlet.create("RateLimit.in");
  private final Outlet<T> out = Outlet.create("RateLimit.out");
  private final FlowShape<T, T> shape = FlowShape.of(in, out);

  private RateLimit(Limiter limiter, int caller, ToLongFunction<T> cost, LongSupplier clock) {
    this.limiter = requireNonNull(limiter, "limiter");
    this.caller = caller;
    this.cost = cost;
    this.clock = requireNonNull(clock, "clock");
  }

  /**
   * Creates a flow in which each element costs one permit.
   *
   * @param clock the nanosecond clock with which the limiter was created
   */
  public static <T> Flow<T, T, NotUsed> flow(Limiter limiter, LongSupplier clock) {
    return flow(limiter, element -> 1, clock);
  }

  /**
   * Creates a flow in which the cost of each element, such as its size, is computed by the given
   * function.
   */
  public static <T> Flow<T, T, NotUsed> flow(
      Limiter limiter, ToLongFunction<T> cost, LongSupplier clock) {
    return flow(limiter, 0, cost, clock);
  }

  /**
   * Creates a flow whose elements are charged to the given caller, for use with per-caller limiters
   * ({@link Work#flow}).
   */
  public static <T> Flow<T, T, NotUsed> flow(
      Limiter limiter, int caller, ToLongFunction<T> cost, LongSupplier clock) {
    return Flow.fromGraph(new RateLimit<>(limiter, caller, cost, clock));
  }

  @Override
  public FlowShape<T, T> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  /**
   * The stage logic, which holds at most one element. It implements {@link Work} so that acquiring
   * a permit does not allocate.
   */
  private final class Logic extends WaitingStageLogic implements Work, InHandler, OutHandler {

    private @Nullable T held;
    private long elementCost;

    Logic() {
      super(shape, limiter, clock);
      setHandlers(in, out, this);
    }

    @Override
    Work work() {
      return this;
    }

    @Override
    public long cost() {
      return elementCost;
    }

    @Override
    public int flow() {
      return caller;
    }

    @Override
    public void onPush() {
      T element = grab(in);
      elementCost = cost.applyAsLong(element);
      if (elementCost < 0) {
        throw new IllegalArgumentException("cost: " + elementCost + " (expected: >= 0)");
      }
      if (acquireOrWait()) {
        pass(element);
      } else {
        held = element;
      }
    }

    @Override
    public void onPull() {
      pull(in);
    }

    @Override
    public void onUpstreamFinish() {
      if (held == null) {
        completeStage();
      }
    }

    @Override
    void onPermit() {
      pass(requireNonNull(held));
      held = null;
      if (isClosed(in)) {
        completeStage();
      }
    }

    private void pass(T element) {
      waiter().releaseUnmeasured();
      push(out, element);
    }
  }
}
