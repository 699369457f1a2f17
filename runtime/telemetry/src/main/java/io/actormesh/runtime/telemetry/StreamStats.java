package io.actormesh.runtime.telemetry;

import java.util.concurrent.atomic.LongAdder;

/**
 * The counters of opened streams, terminated streams and stream elements. Recording is thread-safe
 * and lock-free.
 */
final class StreamStats {

  private final LongAdder opened = new LongAdder();
  private final LongAdder elements = new LongAdder();
  private final ReasonCounters ended = new ReasonCounters();

  void opened() {
    opened.increment();
  }

  void element() {
    elements.increment();
  }

  void ended(String outcome) {
    ended.count(outcome);
  }

  long open() {
    return snapshot().open();
  }

  StreamSnapshot snapshot() {
    // Terminations are read before starts so that the snapshot never has more terminated streams
    // than opened streams.
    var ends = ended.sums();
    return new StreamSnapshot(opened.sum(), ends, elements.sum());
  }
}
