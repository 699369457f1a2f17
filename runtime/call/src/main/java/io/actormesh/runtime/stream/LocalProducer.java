package io.actormesh.runtime.stream;

import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/** The producer side of a stream in an in-process call, with the user's source. */
public record LocalProducer(
    Source<Object, NotUsed> source, StreamLifecycle lifecycle, Class<?> elementType) {

  /**
   * Returns the source to materialize now. The guard repeats the check of the lifecycle, but only
   * after the materialization of an aborted source.
   */
  public Source<Object, NotUsed> open() {
    return lifecycle
        .rejectionCause()
        .<Source<Object, NotUsed>>map(
            rejection -> Source.failed(StreamFaultMapping.ofProducer(rejection)))
        .orElseGet(
            () ->
                source.via(
                    new LocalStreamGuard(lifecycle, elementType, StreamFaultMapping::ofProducer)));
  }

  /** Returns a source that may be materialized later. Its substream slows each element down. */
  public Source<Object, NotUsed> deferred() {
    return Source.fromMaterializer((materializer, attributes) -> open())
        .mapMaterializedValue(unused -> NotUsed.getInstance());
  }
}
