package io.actormesh.throttle.stream;

import static java.util.Objects.requireNonNull;

import io.actormesh.throttle.Limiter;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;

/**
 * A variant of Pekko's {@code mapAsync} and {@code mapAsyncUnordered} whose parallelism is
 * controlled by a limiter, which several streams may share. Streams that wait for the same limiter
 * take turns, and notice a changed limit within 100 ms.
 *
 * <p>The stage holds at most {@link Limiter#limit} elements and results, and then backpressures the
 * source. With a {@link io.actormesh.throttle.Shadow}, it holds 1,024 more.
 *
 * <p>As in Pekko's operators, a null result is skipped, and the stream's supervision strategy
 * decides whether a failed operation fails the stream or is skipped. The strategy receives the
 * cause of a {@link java.util.concurrent.CompletionException}. A {@link
 * java.util.concurrent.TimeoutException} is reported to the limiter as a drop, which adaptive
 * limits treat as overload. An operation that is in flight when the stream stops holds its permit
 * until it completes.
 */
public final class ConcurrencyLimit<T, R> extends GraphStage<FlowShape<T, R>> {

  final Limiter limiter;
  final LongSupplier clock;
  final Function<T, CompletionStage<R>> work;
  final boolean ordered;
  final Inlet<T> in = Inlet.create("ConcurrencyLimit.in");
  final Outlet<R> out = Outlet.create("ConcurrencyLimit.out");
  private final FlowShape<T, R> shape = FlowShape.of(in, out);

  private ConcurrencyLimit(
      Limiter limiter, LongSupplier clock, Function<T, CompletionStage<R>> work, boolean ordered) {
    this.limiter = requireNonNull(limiter, "limiter");
    this.clock = requireNonNull(clock, "clock");
    this.work = work;
    this.ordered = ordered;
  }

  /**
   * Creates a flow that applies an asynchronous operation to each element, and emits the results in
   * the order of the elements, as {@code mapAsync} does.
   *
   * @param clock a monotonic clock in nanoseconds
   * @param work the operation, which must not block or return null
   */
  public static <T, R> Flow<T, R, NotUsed> flow(
      Limiter limiter, LongSupplier clock, Function<T, CompletionStage<R>> work) {
    return Flow.fromGraph(new ConcurrencyLimit<>(limiter, clock, work, true));
  }

  /**
   * Creates a flow that applies an asynchronous operation to each element, and emits the results in
   * the order of their completion, as {@code mapAsyncUnordered} does.
   *
   * @param clock a monotonic clock in nanoseconds
   * @param work the operation, which must not block or return null
   */
  public static <T, R> Flow<T, R, NotUsed> unordered(
      Limiter limiter, LongSupplier clock, Function<T, CompletionStage<R>> work) {
    return Flow.fromGraph(new ConcurrencyLimit<>(limiter, clock, work, false));
  }

  @Override
  public FlowShape<T, R> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new ConcurrencyLimitStageLogic<>(this, attributes);
  }
}
