package io.actormesh.runtime.telemetry;

import java.util.concurrent.atomic.LongAdder;

/**
 * The frame and byte counters that are shared by all links. Recording is thread-safe and lock-free.
 */
public final class LinkTraffic {

  private final LongAdder sentFrames = new LongAdder();
  private final LongAdder sentBytes = new LongAdder();
  private final LongAdder receivedFrames = new LongAdder();
  private final LongAdder receivedBytes = new LongAdder();
  private final LongAdder callerConnects = new LongAdder();
  private final LongAdder callerDisconnects = new LongAdder();
  private final ReasonCounters drops = new ReasonCounters();
  private final StreamTraffic sentStreams = new StreamTraffic();
  private final StreamTraffic receivedStreams = new StreamTraffic();

  LinkTraffic() {}

  /** Records frames that were written to a connection. */
  public void sent(long bytes, int frames) {
    sentFrames.add(frames);
    sentBytes.add(bytes);
  }

  /** Records frames that were read from a connection. */
  public void received(long bytes, int frames) {
    receivedFrames.add(frames);
    receivedBytes.add(bytes);
  }

  /** Records that an inbound connection from another node completed its handshake. */
  public void callerConnected() {
    callerConnects.increment();
  }

  /** Records that an inbound connection from another node was rejected, lost or closed. */
  public void callerDisconnected() {
    callerDisconnects.increment();
  }

  /**
   * Returns the counters of outbound streams if {@code sent} is true, or of inbound streams
   * otherwise.
   */
  public StreamTraffic streams(boolean sent) {
    return sent ? sentStreams : receivedStreams;
  }

  /**
   * Records that a link dropped a frame or the result of a call.
   *
   * @param reason a value from a small fixed set, such as {@code LATE_REPLY}
   */
  public void dropped(String reason) {
    drops.count(reason);
  }

  void writeMetrics(MetricWriter out) {
    out.counter("mesh_link_sent_frames", "Number of frames sent to other nodes.", sentFrames);
    out.counter("mesh_link_sent_bytes", "Number of bytes sent to other nodes.", sentBytes);
    out.counter(
        "mesh_link_received_frames", "Number of frames received from other nodes.", receivedFrames);
    out.counter(
        "mesh_link_received_bytes", "Number of bytes received from other nodes.", receivedBytes);
    out.counter(
        "mesh_link_caller_connects",
        "Number of inbound connections accepted from other nodes.",
        callerConnects);
    out.counter(
        "mesh_link_caller_disconnects",
        "Number of inbound connections that were rejected, lost or closed.",
        callerDisconnects);
    out.counters(
        "mesh_link_dropped",
        "Number of dropped frames and call results, usually of calls that had already ended.",
        "reason",
        drops.sums());
    sentStreams.writeMetrics(out.with("direction", "sent"));
    receivedStreams.writeMetrics(out.with("direction", "received"));
  }
}
