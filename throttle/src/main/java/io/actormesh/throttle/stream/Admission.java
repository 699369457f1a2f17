package io.actormesh.throttle.stream;

import static java.util.Objects.requireNonNull;

import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.Limiter;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.BidiShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;

/**
 * A stream stage that applies a limiter to a flow that emits exactly one response per request, in
 * order. A rejected request does not reach the flow. Its response is created by a function that you
 * supply:
 *
 * <pre>{@code
 * Admission.<Request, Response>bidi(limiter, System::nanoTime, (request, refused) -> busy(refused))
 *     .join(service)
 * }</pre>
 *
 * <p>A permit is released when the flow has responded, even if the consumer has not requested the
 * response yet. The stage backpressures the source until then, and when 1,024 responses are
 * pending.
 */
public final class Admission<I, O> extends GraphStage<BidiShape<I, I, O, O>> {

  final Limiter limiter;
  final LongSupplier clock;
  final BiFunction<I, Refused, O> refusal;
  final Inlet<I> requests = Inlet.create("Admission.requests");
  final Outlet<I> admitted = Outlet.create("Admission.admitted");
  final Inlet<O> responses = Inlet.create("Admission.responses");
  final Outlet<O> answers = Outlet.create("Admission.answers");
  private final BidiShape<I, I, O, O> shape =
      new BidiShape<>(requests, admitted, responses, answers);

  private Admission(Limiter limiter, LongSupplier clock, BiFunction<I, Refused, O> refusal) {
    this.limiter = requireNonNull(limiter, "limiter");
    this.clock = requireNonNull(clock, "clock");
    this.refusal = refusal;
  }

  /**
   * Creates a {@link BidiFlow} to join with the flow that it protects.
   *
   * @param clock a monotonic clock in nanoseconds
   * @param refusal creates the response to a rejected request
   */
  public static <I, O> BidiFlow<I, I, O, O, NotUsed> bidi(
      Limiter limiter, LongSupplier clock, BiFunction<I, Refused, O> refusal) {
    return BidiFlow.fromGraph(new Admission<>(limiter, clock, refusal));
  }

  @Override
  public BidiShape<I, I, O, O> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new AdmissionStageLogic<>(this);
  }
}
