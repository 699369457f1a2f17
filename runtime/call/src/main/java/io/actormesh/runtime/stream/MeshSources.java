package io.actormesh.runtime.stream;

import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.link.StreamFailure;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.Flow;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/** Factory methods for the sources that application code receives from and sends to the mesh. */
public final class MeshSources {

  private MeshSources() {}

  /**
   * Creates a source of the elements received over a link. It can be materialized only once.
   *
   * @param failureMapper converts a stream failure to the exception that the consumer sees
   */
  public static Source<Object, NotUsed> remote(
      Flow.Publisher<ByteBuf> elements,
      ElementCodec codec,
      StreamLifecycle lifecycle,
      Function<StreamFailure, ? extends Throwable> failureMapper) {
    return Source.fromGraph(new ElementInput(elements, codec, lifecycle, failureMapper));
  }

  /** Wraps a user's source on the producer side of an in-process call. */
  public static Source<Object, NotUsed> localProducer(
      Source<Object, NotUsed> source, StreamLifecycle lifecycle, Class<?> elementType) {
    LocalStreamGuard guard =
        new LocalStreamGuard(lifecycle, elementType, StreamFaultMapping::ofProducer);
    return Source.fromMaterializer(
            (materializer, attributes) ->
                // The guard repeats this check, but only after materialization. Checking here
                // avoids materializing an aborted source.
                lifecycle
                    .rejectionCause()
                    .<Source<Object, NotUsed>>map(
                        rejection -> Source.failed(StreamFaultMapping.ofProducer(rejection)))
                    .orElseGet(() -> source.via(guard)))
        .mapMaterializedValue(unused -> NotUsed.getInstance());
  }

  /**
   * Wraps a source on the consumer side of an in-process call. The returned source can be
   * materialized only once, and starts the producer on the first demand. If it is canceled before
   * any demand, the cancellation is propagated to the producer immediately.
   *
   * @param runner materializes and cancels the producer if no element is ever requested
   * @param failureMapper converts a stream failure to the exception that the consumer sees
   */
  public static Source<Object, NotUsed> localConsumer(
      Source<Object, NotUsed> produced,
      StreamLifecycle lifecycle,
      StreamRunner runner,
      Function<StreamFailure, ? extends Throwable> failureMapper) {
    LocalStreamGuard guard =
        new LocalStreamGuard(lifecycle, Object.class, cause -> mapFailure(cause, failureMapper));
    // The guard repeats this check, but only after materialization. Checking here avoids
    // materializing a source that was already consumed or aborted.
    return Source.lazySource(
            () ->
                lifecycle
                    .rejectionCause()
                    .<Source<Object, NotUsed>>map(
                        rejection -> Source.failed(mapFailure(rejection, failureMapper)))
                    .orElseGet(() -> produced.via(guard)))
        .mapMaterializedValue(
            started -> {
              var unused =
                  started.whenComplete(
                      (ignored, neverStarted) -> {
                        if (neverStarted != null && lifecycle.cancelIfWaiting()) {
                          runner.discard(produced);
                        }
                      });
              return NotUsed.getInstance();
            });
  }

  private static Throwable mapFailure(
      Throwable cause, Function<StreamFailure, ? extends Throwable> failureMapper) {
    return cause instanceof StreamFailure failure ? failureMapper.apply(failure) : cause;
  }
}
