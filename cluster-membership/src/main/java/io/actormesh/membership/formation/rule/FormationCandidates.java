package io.actormesh.membership.formation.rule;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.List;

/**
 * The nodes that may take part in forming a new mesh.
 *
 * @param nodes the cluster addresses in order of precedence; the first running node forms the mesh
 * @param unresolved the discovered contact points that have not reported their cluster address
 * @param complete whether the list contains every node that may form a mesh. A seed list is always
 *     complete; a discovered list is complete once it is stable and has the required number of
 *     nodes
 * @param incompleteReason a human-readable explanation if the list is incomplete
 * @param seedTimeout how long this node waits for nodes earlier in the list to start and form the
 *     mesh
 */
public record FormationCandidates(
    List<String> nodes,
    List<String> unresolved,
    boolean complete,
    String incompleteReason,
    Duration seedTimeout) {

  public FormationCandidates {
    nodes = List.copyOf(nodes);
    unresolved = List.copyOf(unresolved);
  }

  public static Duration seedTimeout(Config pekko) {
    return pekko.getDuration("pekko.cluster.seed-node-timeout");
  }
}
