package io.actormesh.runtime.node.network;

import io.actormesh.router.traffic.Groups;
import io.actormesh.runtime.config.NodeSettings;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * A predicate that tests whether this node belongs to a named group. It is used by routing rules
 * that match on the caller's group. Results are cached, because a node's zone, version and labels
 * never change while it runs. Thread-safe.
 */
public final class OwnGroups implements Predicate<String> {

  private final NodeSettings.Node node;
  private final Groups groups;
  private final Map<String, Boolean> cache = new ConcurrentHashMap<>();

  public OwnGroups(NodeSettings.Node node, Groups groups) {
    this.node = node;
    this.groups = groups;
  }

  @Override
  public boolean test(String group) {
    Boolean cached = cache.get(group);
    return cached != null ? cached : cache.computeIfAbsent(group, this::contains);
  }

  private boolean contains(String group) {
    return groups
        .find(group)
        .filter(selector -> selector.matches(node.zone(), node.version(), node.labels()))
        .isPresent();
  }
}
