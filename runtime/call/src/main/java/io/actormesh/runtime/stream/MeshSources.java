package io.actormesh.runtime.stream;

import io.actormesh.runtime.codec.ElementCodec;
import io.actormesh.runtime.link.StreamFailure;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.function.Supplier;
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

  /**
   * Wraps a source on the consumer side of an in-process call. The returned source can be
   * materialized only once, and starts the producer on the first demand. If it is canceled before
   * any demand, the cancellation is propagated to the producer immediately.
   *
   * @param produced returns the source directly before its materialization
   * @param runner materializes and cancels the producer if no element is ever requested
   * @param failureMapper converts a stream failure to the exception that the consumer sees
   */
  public static Source<Object, NotUsed> localConsumer(
      Supplier<Source<Object, NotUsed>> produced,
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
                    .orElseGet(() -> produced.get().via(guard)))
        .mapMaterializedValue(
            started -> {
              var unused =
                  // The plain method of Scala's stage would wake a thread of the common pool.
                  started.whenCompleteAsync(
                      (ignored, neverStarted) -> {
                        if (neverStarted != null && lifecycle.cancelIfWaiting()) {
                          runner.discard(produced.get());
                        }
                      },
                      Runnable::run);
              return NotUsed.getInstance();
            });
  }

  private static Throwable mapFailure(
      Throwable cause, Function<StreamFailure, ? extends Throwable> failureMapper) {
    return cause instanceof StreamFailure failure ? failureMapper.apply(failure) : cause;
  }
}
