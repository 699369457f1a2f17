package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.LinkTrafficSnapshot;
import io.actormesh.runtime.telemetry.StreamTrafficSnapshot;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Gauge;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

/** The metric families of streams between nodes. */
final class StreamFamilies {

  private final Gauge open =
      new Gauge(
          "mesh_link_open_streams", "Number of open streams between this node and other nodes.");
  private final Counter elements =
      new Counter("mesh_link_stream_elements", "Number of stream elements sent or received.");
  private final Counter bytes =
      new Counter(
          "mesh_link_stream_bytes", "Total size of stream elements sent or received, in bytes.");
  private final Counter ends =
      new Counter("mesh_link_stream_ends", "Number of terminated streams, by outcome.");

  StreamFamilies(LinkTrafficSnapshot traffic) {
    add("sent", traffic.sentStreams());
    add("received", traffic.receivedStreams());
  }

  List<MetricFamily> all() {
    return List.of(open, elements, bytes, ends);
  }

  private void add(String direction, StreamTrafficSnapshot streams) {
    Labels labels = Labels.of("direction", direction);
    open.add(labels, streams.open());
    elements.add(labels, streams.elements());
    bytes.add(labels, streams.bytes());
    streams.ends().forEach((end, count) -> ends.add(labels.add("end", end), count));
  }
}
