package io.actormesh.runtime.stream;

import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.link.StreamFailure;
import io.actormesh.runtime.link.StreamFault;
import io.netty.buffer.ByteBuf;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.SourceShape;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.jspecify.annotations.Nullable;

/**
 * A source of the elements received over a link. Elements are decoded on demand, on the consumer's
 * thread. This custom stage replaces Pekko's subscriber source, which would send itself a message
 * per element and would leak buffers on cancellation.
 */
final class ElementInput extends GraphStage<SourceShape<Object>> {

  private final Outlet<Object> out = Outlet.create("ElementInput.out");
  private final SourceShape<Object> shape = SourceShape.of(out);
  private final Flow.Publisher<ByteBuf> elements;
  private final ElementCodec codec;
  private final StreamLifecycle lifecycle;
  private final Function<StreamFailure, ? extends Throwable> failureMapper;

  ElementInput(
      Flow.Publisher<ByteBuf> elements,
      ElementCodec codec,
      StreamLifecycle lifecycle,
      Function<StreamFailure, ? extends Throwable> failureMapper) {
    this.elements = elements;
    this.codec = codec;
    this.lifecycle = lifecycle;
    this.failureMapper = failureMapper;
  }

  @Override
  public SourceShape<Object> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes inherited) {
    return new Logic();
  }

  private final class Logic extends GraphStageLogic {
    private final AsyncCallback<Boolean> wakeUpCallback = createAsyncCallback(unused -> process());
    private final ElementReader reader = new ElementReader(() -> wakeUpCallback.invoke(true));
    private final AtomicReference<@Nullable StreamFailure> abortCause = new AtomicReference<>();
    private boolean claimed;

    Logic() {
      super(shape);
      setHandler(
          out,
          new AbstractOutHandler() {
            @Override
            public void onPull() {
              lifecycle.onDemand();
              process();
            }

            @Override
            public void onDownstreamFinish(Throwable cause) {
              lifecycle.terminate(StreamFault.CANCELLED);
              completeStage();
            }
          });
    }

    @Override
    public void preStart() {
      Optional<RuntimeException> rejection = lifecycle.claim(this::abort);
      if (rejection.isPresent()) {
        failStage(
            rejection.get() instanceof StreamFailure streamFailure
                ? failureMapper.apply(streamFailure)
                : rejection.get());
        return;
      }
      claimed = true;
      elements.subscribe(reader);
    }

    private void abort(StreamFailure failure) {
      abortCause.compareAndSet(null, failure);
      wakeUpCallback.invoke(true);
    }

    private void process() {
      StreamFailure failure = abortCause.get();
      if (failure != null) {
        fail(failure);
      } else if (isAvailable(out)) {
        pushNext();
      }
    }

    private void pushNext() {
      ByteBuf element = reader.take();
      if (element == null) {
        ElementReader.Termination termination = reader.termination();
        if (termination == null) {
          reader.requestMore();
        } else {
          terminate(termination.failure());
        }
        return;
      }
      Object decoded;
      try {
        decoded = codec.decode(element);
      } catch (RuntimeException | StackOverflowError e) {
        fail(StreamFaultMapping.ofDecoding(e));
        return;
      } finally {
        element.release();
      }
      lifecycle.onElement();
      reader.requestMore();
      push(out, decoded);
    }

    private void terminate(@Nullable Throwable cause) {
      if (cause == null) {
        lifecycle.terminate(null);
        completeStage();
      } else {
        fail(
            cause instanceof StreamFailure streamFailure
                ? streamFailure
                : new StreamFailure(StreamFault.INTERNAL, cause.toString()));
      }
    }

    private void fail(StreamFailure failure) {
      lifecycle.terminate(failure.fault());
      failStage(failureMapper.apply(failure));
    }

    @Override
    public void postStop() {
      if (claimed) {
        reader.close();
        lifecycle.terminate(StreamFault.CANCELLED);
      }
    }
  }
}
