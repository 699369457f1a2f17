package io.actormesh.runtime.ingress.connection;

import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.GraphStage;

/**
 * The base of the stages with one inlet and one outlet through which a body or a WebSocket passes.
 *
 * @param <I> the type of the input elements
 * @param <O> the type of the output elements
 */
public abstract class FlowStage<I, O> extends GraphStage<FlowShape<I, O>> {

  protected final Inlet<I> in = Inlet.create("in");
  protected final Outlet<O> out = Outlet.create("out");
  protected final FlowShape<I, O> shape = FlowShape.of(in, out);

  @Override
  public final FlowShape<I, O> shape() {
    return shape;
  }
}
