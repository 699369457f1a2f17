package io.actormesh.runtime.controller;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A request from the policy writer to all nodes, and the responses received so far. */
final class PolicyRound {

  private final long number;
  private final Map<String, MeshMember> waiting = new LinkedHashMap<>();
  private final List<String> accepted = new ArrayList<>();
  private final Map<String, String> problems = new TreeMap<>();
  private final Map<String, String> unreachable = new TreeMap<>();
  private final List<List<String>> warnings = new ArrayList<>();
  private final int nodes;
  private int persisted;

  PolicyRound(long number, List<MeshMember> nodes) {
    this.number = number;
    this.nodes = nodes.size();
    for (MeshMember node : nodes) {
      if (node.reachable()) {
        waiting.put(node.address(), node);
      } else {
        unreachable.put(node.name(), "unreachable");
      }
    }
  }

  long number() {
    return number;
  }

  int nodes() {
    return nodes;
  }

  /** Returns the reachable nodes that have not yet responded. */
  List<MeshMember> pendingNodes() {
    return List.copyOf(waiting.values());
  }

  /** Records a response. Duplicates and responses from earlier rounds are ignored. */
  void add(PolicyMessage.Answer response) {
    MeshMember node = response.round() == number ? waiting.remove(response.address()) : null;
    if (node == null) {
      return;
    }
    warnings.add(response.warnings());
    persisted += response.kept() ? 1 : 0;
    if (response.problems().isEmpty()) {
      accepted.add(node.name());
    } else {
      problems.put(node.name(), String.join("; ", response.problems()));
    }
  }

  /** Returns the merged warnings of all nodes. */
  List<String> warnings() {
    return PolicyPreview.warnings(warnings);
  }

  boolean isComplete() {
    return waiting.isEmpty();
  }

  /** Returns the sorted names of the nodes that accepted the request. */
  List<String> accepted() {
    return accepted.stream().sorted().toList();
  }

  /** Returns the number of nodes that have saved the policy to disk. */
  int persisted() {
    return persisted;
  }

  /** Returns the nodes that rejected the request, each with the reason. */
  Map<String, String> problems() {
    return problems;
  }

  /**
   * Returns the nodes that are unreachable, have not responded or rejected the request, each with
   * the reason.
   */
  Map<String, String> missing() {
    Map<String, String> missing = new TreeMap<>(unreachable);
    waiting.values().forEach(node -> missing.put(node.name(), "no response yet"));
    missing.putAll(problems);
    return missing;
  }
}
