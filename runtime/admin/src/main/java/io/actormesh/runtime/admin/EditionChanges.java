package io.actormesh.runtime.admin;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.actormesh.runtime.config.Edition;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * The defaults that an edition would replace on some nodes. They are not findings, because a mesh
 * with an earlier edition or without one has no problem.
 *
 * @param changes one text for each setting, with its current and its new value
 */
record EditionChanges(String edition, List<String> nodes, List<String> changes) {

  /** Groups the nodes that have the same changes, and omits those that have none. */
  static List<EditionChanges> of(MeshStats stats) {
    return stats.nodes().stream()
        .filter(node -> !changesOf(node).isEmpty())
        .sorted(Comparator.comparing(NodeStats::node))
        .collect(
            groupingBy(
                EditionChanges::changesOf, LinkedHashMap::new, mapping(NodeStats::node, toList())))
        .entrySet()
        .stream()
        .map(group -> new EditionChanges(Edition.LATEST, group.getValue(), group.getKey()))
        .toList();
  }

  private static List<String> changesOf(NodeStats node) {
    return node.condition().diagnostics().editionChanges();
  }
}
