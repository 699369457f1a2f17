package io.actormesh.runtime.node.port;

import io.actormesh.runtime.admin.FailureFilter;
import io.actormesh.runtime.admin.FailureReports;
import io.actormesh.runtime.admin.MeshHistory;
import io.actormesh.runtime.admin.NodeEvent;
import io.actormesh.runtime.admin.RecentFailuresPage;
import io.actormesh.runtime.admin.TrafficHistories;
import io.actormesh.runtime.admin.TrafficHistoryPage;
import io.actormesh.runtime.check.LostNode;
import io.actormesh.runtime.node.parts.NodeParts;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The recent membership events and failed calls, as served by the admin API. */
record NodeHistory(MeshTimeline events, FailureReports reports, TrafficHistories calls)
    implements MeshHistory {

  /** Creates a history and subscribes it to membership and registry changes. */
  static NodeHistory start(NodeParts node, FailureReports reports, TrafficHistories calls) {
    MeshTimeline events = new MeshTimeline();
    Runnable update =
        () ->
            events.update(
                node.membership().view(),
                node.membership().registry().snapshot(),
                node.toInstant(node.timers().nowNanos()));
    var unusedMembers = node.membership().subscribe(view -> update.run());
    var unusedEntries = node.membership().registry().subscribe(snapshot -> update.run());
    return new NodeHistory(events, reports, calls);
  }

  @Override
  public List<NodeEvent> timeline() {
    return events.events();
  }

  @Override
  public CompletionStage<RecentFailuresPage> failures(FailureFilter filter) {
    return reports.collect(filter);
  }

  @Override
  public Map<String, LostNode> lostNodes() {
    return events.lostNodes();
  }

  @Override
  public CompletionStage<TrafficHistoryPage> traffic(String service) {
    return calls.collect(service);
  }
}
