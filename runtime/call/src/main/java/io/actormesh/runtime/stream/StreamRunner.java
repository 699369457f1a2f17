package io.actormesh.runtime.stream;

import java.time.Duration;
import java.util.function.Consumer;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContextExecutor;

/** Runs a node's outgoing streams on the service dispatcher. Thread-safe; there is one per node. */
public final class StreamRunner {

  private static final Logger LOG = LoggerFactory.getLogger(StreamRunner.class);

  private final ActorSystem<?> system;
  private final Materializer materializer;
  private final ExecutionContextExecutor pool;
  private final Attributes attributes;

  /**
   * Creates a runner for the given actor system.
   *
   * @param dispatcher the configuration path of the dispatcher
   */
  public StreamRunner(ActorSystem<?> system, String dispatcher) {
    this.system = system;
    this.materializer = Materializer.matFromSystem(system);
    this.pool = system.dispatchers().lookup(DispatcherSelector.fromConfig(dispatcher));
    this.attributes = ActorAttributes.dispatcher(dispatcher);
  }

  public ActorSystem<?> system() {
    return system;
  }

  /** Runs a source into a sink. Returns immediately and materializes the stream asynchronously. */
  <T> void run(Source<T, NotUsed> source, Sink<T, ?> sink, Consumer<Throwable> onFailure) {
    try {
      // Materialization runs user code, such as mapMaterializedValue, so it must not happen on an
      // event loop.
      pool.execute(() -> materialize(source, sink, onFailure));
    } catch (RuntimeException shuttingDown) {
      onFailure.accept(shuttingDown);
    }
  }

  private <T> void materialize(
      Source<T, NotUsed> source, Sink<T, ?> sink, Consumer<Throwable> onFailure) {
    try {
      var unused = source.to(sink).withAttributes(attributes).run(materializer);
    } catch (Throwable t) {
      // Every Throwable is reported, because the consumer would otherwise wait for this stream
      // forever.
      onFailure.accept(t);
    }
  }

  /**
   * Materializes and immediately cancels a source that will not be consumed, so that its upstream
   * can release its resources.
   */
  public void discard(Source<?, NotUsed> source) {
    run(
        source,
        Sink.cancelled(),
        cause ->
            LOG.debug("Failed to materialize an unconsumed stream in order to cancel it", cause));
  }

  /** Schedules an action to run on the dispatcher after a delay. */
  public Cancellable schedule(Duration delay, Runnable action) {
    return system.scheduler().scheduleOnce(delay, action, pool);
  }
}
