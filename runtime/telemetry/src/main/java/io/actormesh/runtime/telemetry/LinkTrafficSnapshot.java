package io.actormesh.runtime.telemetry;

import java.util.Map;

/**
 * A snapshot of the traffic counters of all links.
 *
 * @param sentFrames the number of frames written
 * @param sentBytes the number of bytes written
 * @param receivedFrames the number of frames read
 * @param receivedBytes the number of bytes read
 * @param callerConnects the number of inbound connections from other nodes
 * @param callerDisconnects the number of inbound connections that were rejected, lost or closed
 * @param drops the number of dropped frames and call results, by reason
 * @param sentStreams the counters of outbound streams
 * @param receivedStreams the counters of inbound streams
 */
public record LinkTrafficSnapshot(
    long sentFrames,
    long sentBytes,
    long receivedFrames,
    long receivedBytes,
    long callerConnects,
    long callerDisconnects,
    Map<String, Long> drops,
    StreamTrafficSnapshot sentStreams,
    StreamTrafficSnapshot receivedStreams) {

  public LinkTrafficSnapshot {
    drops = Map.copyOf(drops);
  }
}
