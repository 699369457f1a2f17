package io.actormesh.runtime.stream;

import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;

/**
 * A stage that gives an in-process stream the same semantics as a stream over a link. The source
 * can be materialized only once, and its owner can abort it. Elements are type-checked and counted,
 * and exceptions are converted to the failures that a remote stream would report.
 */
final class LocalStreamGuard extends GraphStage<FlowShape<Object, Object>> {

  private final Inlet<Object> in = Inlet.create("Guard.in");
  private final Outlet<Object> out = Outlet.create("Guard.out");
  private final FlowShape<Object, Object> shape = FlowShape.of(in, out);
  private final StreamLifecycle lifecycle;
  private final Class<?> elementType;
  private final Function<Throwable, Throwable> failureMapper;

  LocalStreamGuard(
      StreamLifecycle lifecycle,
      Class<?> elementType,
      Function<Throwable, Throwable> failureMapper) {
    this.lifecycle = lifecycle;
    this.elementType = elementType;
    this.failureMapper = failureMapper;
  }

  @Override
  public FlowShape<Object, Object> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes inherited) {
    return new Logic();
  }

  private final class Logic extends GraphStageLogic {
    private final AsyncCallback<StreamFailure> abortCallback = createAsyncCallback(this::abort);

    Logic() {
      super(shape);
      setHandlers(
          in,
          out,
          new AbstractInOutHandler() {
            @Override
            public void onPush() {
              forward(grab(in));
            }

            @Override
            public void onPull() {
              lifecycle.onDemand();
              pull(in);
            }

            @Override
            public void onUpstreamFinish() {
              lifecycle.terminate(null);
              completeStage();
            }

            @Override
            public void onUpstreamFailure(Throwable cause) {
              lifecycle.terminate(lifecycle.onProducerFailed(cause).fault());
              failStage(failureMapper.apply(cause));
            }

            @Override
            public void onDownstreamFinish(Throwable cause) {
              lifecycle.terminate(StreamFault.CANCELLED);
              cancelStage(cause);
            }
          });
    }

    @Override
    public void preStart() {
      Optional<RuntimeException> rejection = lifecycle.claim(abortCallback::invoke);
      if (rejection.isPresent()) {
        failStage(failureMapper.apply(rejection.get()));
      }
    }

    private void forward(Object element) {
      if (elementType.isInstance(element)) {
        lifecycle.onElement();
        push(out, element);
      } else {
        abort(
            new StreamFailure(
                StreamFault.NOT_SERIALIZABLE,
                "failed to send a stream element of type "
                    + element.getClass().getName()
                    + " (expected: "
                    + elementType.getName()
                    + ")"));
      }
    }

    private void abort(StreamFailure failure) {
      lifecycle.terminate(failure.fault());
      failStage(failureMapper.apply(failure));
    }

    @Override
    public void postStop() {
      lifecycle.terminate(StreamFault.LOST);
    }
  }
}
