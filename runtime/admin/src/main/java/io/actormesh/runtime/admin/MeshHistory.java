package io.actormesh.runtime.admin;

import io.actormesh.runtime.check.LostNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Recent events and failures of the mesh. Thread-safe. */
public interface MeshHistory {

  /** Returns the node state changes that this node has observed, oldest first. */
  List<NodeEvent> timeline();

  /** Returns the last removal of each node without a drain that this node has observed, by name. */
  Map<String, LostNode> lostNodes();

  /** Collects the calls of the last five minutes to a service, or to all if it is empty. */
  CompletionStage<TrafficHistoryPage> traffic(String service);

  /**
   * Collects the counts and a sample of the failed calls from all nodes. The stage completes
   * normally even if a node does not respond.
   */
  CompletionStage<RecentFailuresPage> failures(FailureFilter filter);
}
