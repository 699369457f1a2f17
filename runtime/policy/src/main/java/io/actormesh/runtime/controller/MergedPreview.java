package io.actormesh.runtime.controller;

import io.actormesh.runtime.controller.PolicyPreview.Difference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Merges the policy previews of all nodes. The previews can differ because each node has its own
 * configuration files and only has the contracts of the services that it hosts or calls.
 */
final class MergedPreview {

  private final Map<String, MeshMember> waiting = new LinkedHashMap<>();
  private final Map<String, String> missing = new TreeMap<>();
  private final Map<String, PolicyPreview> responses = new TreeMap<>();

  MergedPreview(List<MeshMember> nodes) {
    for (MeshMember node : nodes) {
      if (node.reachable()) {
        waiting.put(node.address(), node);
        missing.put(node.name(), "no response");
      } else {
        missing.put(node.name(), "unreachable");
      }
    }
  }

  /** Returns the reachable nodes that have not yet responded. */
  List<MeshMember> pendingNodes() {
    return List.copyOf(waiting.values());
  }

  /** Records the preview of a node. Duplicate responses are ignored. */
  void add(String address, PolicyPreview preview) {
    MeshMember node = waiting.remove(address);
    if (node != null) {
      missing.remove(node.name());
      responses.put(node.name(), preview);
    }
  }

  /** Returns whether all reachable nodes have responded. */
  boolean isComplete() {
    return waiting.isEmpty();
  }

  /** Returns the merged preview of the responses received so far. */
  PolicyPreview result() {
    return new PolicyPreview(problems(), warnings(), differences(), missing);
  }

  /**
   * Returns the problems that the nodes reported. A problem that only some nodes reported is
   * prefixed with their names.
   */
  private List<String> problems() {
    Map<String, List<String>> nodes = new LinkedHashMap<>();
    responses.forEach(
        (node, preview) ->
            preview
                .problems()
                .forEach(each -> nodes.computeIfAbsent(each, any -> new ArrayList<>()).add(node)));
    return nodes.entrySet().stream().map(this::formatProblem).toList();
  }

  private String formatProblem(Map.Entry<String, List<String>> problem) {
    List<String> nodes = problem.getValue();
    return nodes.size() == responses.size()
        ? problem.getKey()
        : String.join(", ", nodes) + ": " + problem.getKey();
  }

  private List<String> warnings() {
    return PolicyPreview.warnings(
        responses.values().stream().map(PolicyPreview::warnings).toList());
  }

  private List<Difference> differences() {
    Map<String, Difference> merged = new LinkedHashMap<>();
    responses.forEach(
        (node, preview) ->
            preview
                .differences()
                .forEach(
                    each -> merged.merge(each.toString(), each.onNode(node), Difference::merge)));
    return List.copyOf(merged.values());
  }
}
