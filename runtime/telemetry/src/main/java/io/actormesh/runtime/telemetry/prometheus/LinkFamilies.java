package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.LinkSnapshot;
import io.actormesh.runtime.telemetry.LinkTrafficSnapshot;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Gauge;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.ArrayList;
import java.util.List;

/** The metric families of links between nodes. */
final class LinkFamilies {

  private final Gauge state =
      new Gauge(
          "mesh_link_state",
          "State of the link to a peer: 1 for the current state and 0 for all others.");
  private final Counter connects =
      new Counter("mesh_link_connects", "Number of connections established to a peer.");
  private final Counter disconnects =
      new Counter(
          "mesh_link_disconnects",
          "Number of connections to a peer that failed, were lost or were closed.");

  private LinkFamilies() {}

  static List<MetricFamily> of(List<LinkSnapshot> links) {
    LinkFamilies families = new LinkFamilies();
    links.forEach(families::add);
    return List.of(families.state, families.connects, families.disconnects);
  }

  static List<MetricFamily> of(LinkTrafficSnapshot traffic) {
    Counter drops =
        new Counter(
            "mesh_link_dropped", "Number of frames and call results dropped by links, by reason.");
    traffic.drops().forEach((reason, count) -> drops.add(Labels.of("reason", reason), count));
    List<MetricFamily> all = new ArrayList<>(totals(traffic));
    all.add(drops);
    all.addAll(new StreamFamilies(traffic).all());
    return all;
  }

  private static List<MetricFamily> totals(LinkTrafficSnapshot traffic) {
    return List.of(
        total(
            "mesh_link_sent_frames", "Number of frames sent to other nodes.", traffic.sentFrames()),
        total("mesh_link_sent_bytes", "Number of bytes sent to other nodes.", traffic.sentBytes()),
        total(
            "mesh_link_received_frames",
            "Number of frames received from other nodes.",
            traffic.receivedFrames()),
        total(
            "mesh_link_received_bytes",
            "Number of bytes received from other nodes.",
            traffic.receivedBytes()),
        total(
            "mesh_link_caller_connects",
            "Number of inbound connections accepted from other nodes.",
            traffic.callerConnects()),
        total(
            "mesh_link_caller_disconnects",
            "Number of inbound connections that were rejected, lost or closed.",
            traffic.callerDisconnects()));
  }

  private void add(LinkSnapshot link) {
    Labels labels = Labels.of("peer", link.peer());
    for (String name : link.states()) {
      state.add(labels.add("state", name), name.equals(link.state()) ? 1 : 0);
    }
    connects.add(labels, link.connects());
    disconnects.add(labels, link.disconnects());
  }

  private static Counter total(String name, String help, long value) {
    Counter counter = new Counter(name, help);
    counter.add(Labels.EMPTY, value);
    return counter;
  }
}
