package io.actormesh.runtime.tap;

import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/** Streams the live calls of the whole mesh. Thread-safe. */
@FunctionalInterface
public interface LiveCallFeed {

  /**
   * Returns a source that emits calls as they complete, from materialization until cancellation.
   * Each node emits at most about 500 calls per second, and reports how many it has dropped.
   *
   * @param node the name of the node to tap, or an empty string for all nodes
   */
  Source<TapBatch, NotUsed> subscribe(TapFilter filter, String node);
}
